package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.core.consensus.raft.PlantedBug;
import io.arewealive.testkit.Effort;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LeaseSimulationTest {

    /** Enough to detect each planted bug. */
    private static final int SEEDS = 1_000;

    /** To run a single seed, use {@code -Dtest.lease.seed=N}; to run the first N seeds, {@code -Dtest.lease.seeds=N}. */
    @Test
    @Tag("C2")
    @Tag("C8")
    void neverHasTwoLeaders() {
        run(Integer.getInteger("test.lease.seeds", Effort.of(60, 3_000)));
    }

    private static void run(int seeds) {
        Long only = Long.getLong("test.lease.seed");
        long leaderChanges = 0;
        long begin = System.nanoTime();
        for (long seed = only == null ? 1 : only; seed <= (only == null ? seeds : only); seed++) {
            leaderChanges += LeaseSimulation.run(seed);
        }
        System.out.printf(
                "%d seeds in %.1f s: %d leader changes%n", seeds, (System.nanoTime() - begin) / 1e9, leaderChanges);
        assertTrue(leaderChanges > 2L * seeds, "changes: " + leaderChanges);
    }

    static List<PlantedBug> bugs() {
        return List.of(
                PlantedBug.named("a holder that counts its lease from the response")
                        .seenAt(309)
                        .in(
                                "failover/rules/LeadershipRules",
                                "renewed(renew, done.nanos(), outcome);",
                                "renewed(renew, nowNanos, outcome);")
                        .in("failover/rules/LeadershipRules", "claim.nanos(),", "nowNanos,"),
                PlantedBug.named("a holder that relies on its lease until the store expires it")
                        .in("failover/rules/LeaseTiming", "return lease.minus(turn());", "return lease;"),
                PlantedBug.named("a lease that is released before the work has stopped")
                        .in(
                                "failover/rules/LeadershipRules",
                                "leadership.stage = Stage.STOPPING;",
                                "leadership.stage = Stage.RELEASING;"),
                PlantedBug.named("a renewal that takes effect before it is confirmed")
                        .in(
                                "failover/rules/LeadershipRules",
                                "due.forEach(leadership -> leadership.lastAttemptNanos = nowNanos);",
                                "due.forEach(leadership -> { leadership.lastAttemptNanos = nowNanos; leadership.renewed(nowNanos, timing.tenure().toNanos()); });"),
                PlantedBug.named("a lease of an earlier claim that is used without a renewal")
                        .seenAt(620)
                        .in("failover/rules/LeadershipRules", "leadership.isConfirmed = false;", ""),
                PlantedBug.named("an offline node that is considered to have ended")
                        .in(
                                "failover/rules/OrphanedLeases",
                                ".filter(held -> ended.contains(held.holder().exitProofDigest()))",
                                ".filter(held -> !snapshot.nodes().get(held.holder().node()).online())"),
                PlantedBug.named("a run that continues without renewals")
                        .in("failover/schedule/LocalRun", "isLost || !lease.isCertainAt(nowNanos)", "isLost"),
                PlantedBug.named("a claim that overwrites the current holder")
                        .seenAt(104)
                        .in(
                                "failover/leadership/LeadershipCommands",
                                "new KvWrite.SetAtRevision(key, revision, holder",
                                "new KvWrite.Set(key, holder"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("C8")
    void detectsPlantedBugs(PlantedBug bug) throws Exception {
        LongFunction<Optional<String>> run = bug.plant("failover.leadership.LeaseSeedRun");
        for (int i = 0; i < SEEDS; i++) {
            long seed = (bug.firstSeed() - 1 + i) % SEEDS + 1;
            Optional<String> found = run.apply(seed);
            if (found.isPresent()) {
                System.out.println(bug + ": " + found.get());
                return;
            }
        }
        fail(bug + " was not detected in " + SEEDS + " seeds");
    }
}
