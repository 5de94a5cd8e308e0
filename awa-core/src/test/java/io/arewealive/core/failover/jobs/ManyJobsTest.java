package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordCache;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three nodes with the same jobs, and a store that applies a limited number of writes in each step of virtual time. */
class ManyJobsTest {

    private static final int JOBS = 600;
    private static final int STEP_MILLIS = 10;
    private static final Duration PERIOD = Duration.ofHours(1);

    private final KvState store = new KvState();
    private final RecordCache records = new RecordCache();
    private final Map<NodeId, ScheduleRules> running = new TreeMap<>();
    private final Map<NodeId, JobSnapshot.Member> members = new TreeMap<>();
    private final Queue<Runnable> writes = new ArrayDeque<>();
    private final List<String> begun = new ArrayList<>();
    private int writesPerStep = 40;
    private int claims;
    private int mostPending;
    private long nanos;
    private Instant wall = Instant.EPOCH;

    @BeforeEach
    void register() {
        for (int node = 0; node < 3; node++) {
            var rules = new ScheduleRules(1, "", new LeaseTiming(Duration.ofSeconds(2)));
            for (int job = 0; job < JOBS; job++) {
                rules.enter(
                        "job-" + job,
                        DueTimes.of(Schedule.every(PERIOD), JobOptions.DEFAULT),
                        false,
                        JobOptions.DEFAULT,
                        wall);
            }
            running.put(id(node), rules);
            members.put(id(node), new JobSnapshot.Member("n" + node, NodeState.ONLINE, false));
        }
        run(3_000);
    }

    @Test
    @Tag("slow")
    void eachRunIsClaimedByOneNodeOnly() {
        for (int hour = 1; hour <= 2; hour++) {
            runAt(hour, 2_000);

            assertEachRanOnce();
            assertEquals(hour * JOBS, claims);
        }
    }

    @Test
    void othersRunTheShareOfANodeThatHangsUnnoticed() {
        running.remove(id(1));

        runAt(1, 1_000);

        assertEachRanOnce();
    }

    @Test
    @Tag("slow")
    void turnOfAFrequentJobComesBeforeItsNextDueTime() {
        running.keySet().retainAll(Set.of(id(0)));
        writesPerStep = 10_000;
        DueTimes times = DueTimes.of(Schedule.every(Duration.ofSeconds(1)), JobOptions.DEFAULT);
        runAt(1, 0);
        for (int job = 0; job < 2_000; job++) {
            running.get(id(0)).enter("job-" + job, times, false, JobOptions.DEFAULT, wall);
        }

        run(1_900);

        assertEquals(2_000, Set.copyOf(begun).size());
    }

    @Test
    @Tag("slow")
    void slowStoreGetsFewerWritesAtOnceAndAllJobsRun() {
        writesPerStep = 2;
        runAt(1, 20_000);
        assertEachRanOnce();

        mostPending = 0;
        runAt(2, 20_000);

        assertEachRanOnce();
        assertTrue(mostPending < JOBS, mostPending + " writes at once");
    }

    @Test
    void dueTimesAreFoundAgainAfterTheClockWasAhead() {
        wall = Instant.EPOCH.plus(Duration.ofMinutes(330));
        run(100);
        wall = Instant.EPOCH.plusSeconds(10);
        run(100);

        runAt(1, 1_000);

        assertEachRanOnce();
    }

    @Test
    void changeOfOneJobReadsNoOther() {
        JobSnapshot plain = snapshot(id(0));
        Set<String> read = new TreeSet<>();
        var counting = new JobSnapshot(
                plain.self(),
                plain.name(),
                true,
                true,
                plain.entries()
                        .with(
                                plain.entries().keySet(),
                                name -> Optional.of(() -> {
                                    read.add(name);
                                    return plain.entry(name);
                                })),
                plain.nodes(),
                Instant.MIN);
        ScheduleRules rules = running.get(id(0));
        rules.decide(counting, nanos, wall);

        rules.withdraw("job-7", nanos);
        rules.decide(counting, nanos, wall);

        assertEquals(Set.of("job-7"), read);
    }

    private void assertEachRanOnce() {
        assertEquals(JOBS, begun.size());
        assertEquals(JOBS, Set.copyOf(begun).size());
        begun.clear();
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(1, number));
    }

    private void runAt(int hour, int millis) {
        wall = Instant.EPOCH.plus(PERIOD.multipliedBy(hour));
        run(millis);
    }

    private void run(int millis) {
        for (int step = 0; step < millis / STEP_MILLIS; step++) {
            running.forEach((node, rules) ->
                    rules.decide(snapshot(node), nanos, wall).forEach(decision -> execute(rules, decision)));
            mostPending = Math.max(mostPending, writes.size());
            for (int i = 0; i < writesPerStep && !writes.isEmpty(); i++) {
                writes.remove().run();
            }
            nanos += Duration.ofMillis(STEP_MILLIS).toNanos();
            wall = wall.plusMillis(STEP_MILLIS);
        }
    }

    private JobSnapshot snapshot(NodeId node) {
        return new JobSnapshot(
                node, members.get(node).name(), true, true, JobEntries.of(records.snapshot()), members, Instant.MIN);
    }

    private void execute(ScheduleRules rules, JobDecision decision) {
        if (decision instanceof JobDecision.Begin run) {
            begun.add(run.name());
            rules.ended(run.name(), Optional.empty(), wall);
        } else if (decision instanceof JobDecision.Write write) {
            claims += write instanceof JobDecision.ClaimRun ? 1 : 0;
            var context = new WriteContext("", 0, 1 << 20, records::changed, lease -> {});
            writes.add(() -> rules.written(
                    write.number(),
                    store.apply(JobCommands.writeOf(write), context).outcome(CommandId.madeAt(0), false)));
        }
    }
}
