package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A daily job on node a, while the cluster cannot write or after the node is lost. */
@Tag("C19")
class JobOutageTest {
    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);
    private static final long OUTAGE_MILLIS = Duration.ofMinutes(2).toMillis();

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;
    private final JobCluster.Instance b = cluster.b;

    /** The lease is renewed every 50 s, so the outage begins just after a renewal or just before one. */
    @ParameterizedTest
    @CsvSource({"0, false", "0, true", "49000, false", "49000, true"})
    void runSurvivesTheOutageAndItsResultIsRecordedAfterward(long startMillis, boolean finishesInOutage) {
        beginOnA(JobOptions.DEFAULT);
        cluster.run(startMillis);

        setWritable(false);
        cluster.run(OUTAGE_MILLIS / 2);
        if (finishesInOutage) {
            a.succeed();
        }
        cluster.run(OUTAGE_MILLIS / 2);
        long renewals = cluster.store.terms().get(0).renewals();
        setWritable(true);
        cluster.run(510);
        if (!finishesInOutage) {
            assertEquals(renewals + 1, cluster.store.terms().get(0).renewals());
            a.succeed();
        }

        assertEquals(List.of(), a.interruptions);
        assertEquals(RunState.DONE, cluster.shown().lastRuns().get(0).outcome());
        assertEquals(List.of(), cluster.store.terms());
        assertEquals(List.of("2h#1"), cluster.runs());
        assertEquals(List.of(), cluster.alertsAfterHold());
    }

    @Test
    void manualRunJustBeforeTheScheduledOneSurvivesTheOutage() {
        a.register(NIGHTLY, JobOptions.DEFAULT);
        cluster.millis = Duration.ofHours(2).minusSeconds(20).toMillis();
        cluster.run(500);
        cluster.operate(JobOperation.RUN_NOW);

        setWritable(false);
        cluster.run(OUTAGE_MILLIS);

        assertEquals(List.of("1h#1"), cluster.runs());
        assertEquals(List.of(), a.interruptions);
    }

    @Test
    void jobThatIsRerunKeepsAShortLeaseSoThatItFailsOverSoon() {
        beginOnA(JobOptions.DEFAULT.withRerunIfLost());

        assertEquals(39_000, cluster.store.terms().get(0).millis());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statusNamesTheLeaseForWhichAManualRunWaits(boolean isPaused) {
        beginOnA(JobOptions.DEFAULT);
        if (isPaused) {
            cluster.operate(JobOperation.PAUSE);
        }
        assertFalse(remedies().contains("revoke"), this::remedies);
        a.state = NodeState.OFFLINE;
        cluster.operate(JobOperation.RUN_NOW);
        assertEquals(1, cluster.begun.size());

        assertTrue(remedies().endsWith("process of a has exited: awa kv lease revoke --force 1"), this::remedies);
        cluster.apply(new Command.Write(new KvWrite.Revoke(1)));
        cluster.run(1_000);

        assertEquals(2, cluster.begun.size());
        assertFalse(remedies().contains("revoke"), this::remedies);
    }

    @Test
    void proofOfTheExitLetsAManualRunStartAtOnce() {
        beginOnA(JobOptions.DEFAULT);
        a.state = NodeState.OFFLINE;

        b.rules.processEnded(a.name);
        cluster.operate(JobOperation.RUN_NOW);

        assertEquals(2, cluster.begun.size());
    }

    private void beginOnA(JobOptions options) {
        a.register(NIGHTLY, options);
        cluster.runAt(2);
        b.register(NIGHTLY, options);
        cluster.run(500);
    }

    private void setWritable(boolean isWritable) {
        a.isConnected = isWritable;
        b.isConnected = isWritable;
        a.lost.clear();
        if (!isWritable) {
            a.lost.addAll(List.of(JobDecision.RenewRun.class, JobDecision.EndRun.class));
        }
    }

    private String remedies() {
        return JobProblems.of(
                        cluster.shown(), RecordSnapshot.of(cluster.store), new LostJobs(List::of), Wording.COMMANDS)
                .stream()
                .map(Problem::remedy)
                .collect(Collectors.joining("\n"));
    }
}
