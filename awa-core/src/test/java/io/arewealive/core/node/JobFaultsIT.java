package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.OperatorAccess;
import io.arewealive.kv.KvValue;
import io.arewealive.part.Registration;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Jobs whose process is suspended or killed, and jobs, listeners and records that are broken. */
@EnabledOnOs(OS.LINUX)
class JobFaultsIT {

    private static final Schedule EACH_SECOND = Schedule.every(Duration.ofSeconds(1));

    @TempDir
    Path directory;

    private final int port = Ports.free();
    private final List<Instant> runs = new CopyOnWriteArrayList<>();
    private TestCluster cluster;
    private Awa awa;

    @BeforeEach
    void start() {
        cluster = new TestCluster(directory, Transport.TCP);
        awa = cluster.start("a", port, true, port);
        cluster.awaitConverged("a");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void runSurvivesShortPauseAndIsInterruptedAfterLongOne() throws Exception {
        cluster.start("b", Ports.free(), false, port);
        try (var other = new JobProcess(directory, "paused", Ports.free(), port)) {
            awaiting().until(() -> other.hasPrinted(JobProcess.BEGAN));
            awa.failover().schedule("paused", JobProcess.SCHEDULE, runs::add);
            awaitRunsOfAnotherJob(3);

            other.signal("STOP");
            awaitRunsOfAnotherJob(2);
            other.signal("CONT");
            awaitRunsOfAnotherJob(5);
            assertEquals(List.of(), runs);
            assertFalse(other.hasPrinted(JobProcess.INTERRUPTED));

            other.signal("STOP");
            awaiting().until(() -> !runs.isEmpty());
            other.signal("CONT");
            awaiting().until(() -> other.hasPrinted(JobProcess.INTERRUPTED));
        }
    }

    @Test
    void jobContinuesAfterKilledNodeHasReturnedWithoutIt() throws Exception {
        int otherPort = Ports.free();
        try (var other = new JobProcess(directory, "killed", otherPort, port)) {
            awaiting().until(() -> other.hasPrinted(JobProcess.BEGAN));
        }
        cluster.start("killed", otherPort, false, port);
        cluster.awaitConverged("a", "killed");

        // Earlier versions know no lease, and wait until the record says this.
        awaiting()
                .until(() -> awa.keyValue()
                        .getText("awa/schedule/killed")
                        .orElseThrow()
                        .contains("unknown"));
        awa.failover().schedule("killed", JobProcess.SCHEDULE, runs::add);
        awaiting().until(() -> !runs.isEmpty());
    }

    @Test
    void brokenJobsAndRecordsStopNeitherOtherWorkNorTheStatus() throws InterruptedException {
        Schedule monthly = Schedule.cron("0 0 2 30W * *", ZoneOffset.UTC);
        storeRun("monthly", monthly, Instant.parse("2026-01-30T02:00:00Z"));
        storeRun("distant", EACH_SECOND, Instant.parse("9999-01-01T00:00:00Z"));
        storeRun("endless", EACH_SECOND, Instant.MAX);
        store("awa/schedule/garbled", "{");
        store(
                "awa/leadership/unbound",
                "{'v':1,'node':'" + awa.id() + "','name':'a','start':0,'seal':'','since':'2026-01-01T00:00:00Z'}");

        awa.failover().schedule("monthly", monthly, due -> {});
        List.of("distant", "endless", "garbled").forEach(name -> awa.failover().schedule(name, EACH_SECOND, runs::add));
        awa.failover().leadership("unbound");

        assertTrue(awa.status().schedules().size() >= 3);
        awaitRunsOfAnotherJob(2);
        assertTrue(awa.failover().leadership("working").awaitLeadership(Duration.ofMinutes(1)));
        assertEquals(List.of(), runs);
        String problems = awa.status().problems().toString();
        List.of("job endless", "schedule garbled", "leadership unbound")
                .forEach(each -> assertTrue(problems.contains(each), problems));
    }

    @Test
    void listenersThatInterruptTheirThreadReceiveLaterChanges() {
        List<Object> changes = new CopyOnWriteArrayList<>();
        List<Long> tokens = new CopyOnWriteArrayList<>();
        Leadership leadership = awa.failover().leadership("import");
        leadership.addListener((isLeader, token) -> Thread.currentThread().interrupt());
        leadership.whileLeader(tokens::add);
        awa.keyValue().watch("key", change -> {
            changes.add(change);
            Thread.currentThread().interrupt();
        });

        for (int round = 1; round <= 3; round++) {
            int expected = round;
            store("key", "value " + round);
            awaiting().until(() -> changes.size() == expected && tokens.size() >= expected);
            leadership.resign();
        }
    }

    @Test
    void blockedListenerDoesNotDelayInterruptionOfLeaderTask() {
        var blocked = new Semaphore(0);
        List<String> steps = new CopyOnWriteArrayList<>();
        Leadership leadership = awa.failover().leadership("import");
        leadership.whileLeader(token -> {
            steps.add("began");
            try {
                new CountDownLatch(1).await();
            } finally {
                steps.add("interrupted");
            }
        });
        awaiting().until(() -> steps.contains("began"));
        leadership.addListener((isLeader, token) -> blocked.acquireUninterruptibly());
        try {
            awaiting().until(blocked::hasQueuedThreads);
            leadership.resign();
            awaiting().until(() -> steps.contains("interrupted"));
        } finally {
            blocked.release(1_000);
        }
    }

    @Test
    void closingNodeLetsOneRunFinishAndHandsOnAnother() {
        Awa other = cluster.start("b", Ports.free(), false, port);
        var handedOn = new CountDownLatch(1);
        JobOptions options = JobOptions.DEFAULT.withLease(Duration.ofMinutes(1));
        other.failover().schedule("patient", EACH_SECOND, options.withStopTimeout(Duration.ofMinutes(1)), run -> {
            runs.add(run.due());
            handedOn.await();
            other.failover().tryRun("still-usable", Duration.ofMinutes(1), token -> {});
        });
        other.failover().schedule("endless", EACH_SECOND, options.withRerunIfLost(), run -> {
            runs.add(run.due());
            new CountDownLatch(1).await();
        });
        awaiting().until(() -> runs.size() == 2);
        awa.failover().schedule("endless", EACH_SECOND, options, run -> {
            if (run.attempt() == 2) {
                handedOn.countDown();
            }
        });

        other.close();

        awaiting()
                .until(() -> awa.status().jobs().stream()
                        .allMatch(job -> job.lastSuccess().isPresent()));
        assertEquals(2, runs.size());
    }

    private void awaitRunsOfAnotherJob(int count) throws InterruptedException {
        var remaining = new CountDownLatch(count);
        Registration job = awa.failover().schedule("tick", EACH_SECOND, due -> remaining.countDown());
        assertTrue(remaining.await(1, TimeUnit.MINUTES));
        job.close();
    }

    private void storeRun(String job, Schedule schedule, Instant due) {
        store(
                "awa/schedule/" + job,
                "{'v':1,'node':'%s','name':'a','start':0,'schedule':'%s','due':'%s','state':'done','began':'%s'}"
                        .formatted(awa.id(), schedule, due, due));
    }

    private void store(String key, String json) {
        ((OperatorAccess) awa)
                .unguardedKeyValue()
                .set(key, KvValue.of(json.replace("'", "\"")))
                .orElseThrow();
    }
}
