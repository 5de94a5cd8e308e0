package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulation detects deliberately planted bugs. */
class PlantedBugsTest {

    private static final int SEEDS = 1_000;

    static List<PlantedBug> bugs() {
        return List.of(
                PlantedBug.named("a quorum of n/2")
                        .seenAt(1)
                        .in("Majority", "return voters / 2 + 1;", "return Math.max(1, voters / 2);"),
                PlantedBug.named("a vote that is sent before it is on disk")
                        .seenAt(9)
                        .in("RaftMachine", "if (replica.journal.isHardStateDurable()) {", "{")
                        .in(
                                "Election",
                                "replica.role == RaftRole.CANDIDATE && replica.journal.isHardStateDurable()",
                                "replica.role == RaftRole.CANDIDATE"),
                PlantedBug.named("an entry of an older term that is committed by counting replicas")
                        .seenAt(372)
                        .in("LeaderTerm", " && replica.log.termAt(index) == replica.term()", ""),
                PlantedBug.named("a configuration that takes effect when it is committed")
                        .seenAt(25)
                        .in(
                                "Replica",
                                "return log.membership();",
                                "return log.membershipAt(Math.max(log.baseIndex(), commit));")
                        .in("LeaderTerm", "replica.commitTo(index);", "replica.commitTo(index); syncFollowers();"),
                PlantedBug.named("a snapshot that is installed without checking its last entry")
                        .seenAt(18)
                        .in("Replica", "log.matches(meta.index(), meta.term());", "log.lastIndex() >= meta.index();"),
                PlantedBug.named("a previous entry that is not checked where the leader's snapshot ends")
                        .seenAt(150)
                        .in(
                                "LeaderTerm",
                                "prevIndex == 0 ? 0 : replica.log.termAt(prevIndex)",
                                "prevIndex <= replica.log.baseIndex() ? 0 : replica.log.termAt(prevIndex)")
                        .in(
                                "Replica",
                                "if (prevIndex >= log.baseIndex() &&",
                                "if (prevIndex >= log.baseIndex() && prevTerm != 0 &&"),
                PlantedBug.named("a read that does not wait for the confirmation of a quorum")
                        .seenAt(9)
                        .in(
                                "LeaderTerm",
                                "reads.confirmed(Majority.reached(replica.deciders(), this::round));",
                                "reads.confirmed(round);"),
                PlantedBug.named("a term and a vote that are lost in a crash")
                        .seenAt(87)
                        .in("Replica", "hardState = recovered.hardState();", "hardState = HardState.INITIAL;"));
    }

    /** Creating a bug fails if the code that it replaces has changed. The long test below would notice that late. */
    @Test
    void bugsMatchTheSources() {
        assertNotNull(bugs().iterator().next());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void detectsPlantedBugs(PlantedBug bug) throws Exception {
        LongFunction<Optional<String>> run = bug.plant("consensus.raft.SeedRun");
        for (int i = 0; i < SEEDS; i++) {
            long seed = (bug.firstSeed() - 1 + i) % SEEDS + 1;
            Optional<String> found = run.apply(seed);
            if (found.isPresent()) {
                System.out.println(bug + ": seed " + seed + ": " + found.get());
                return;
            }
        }
        fail(bug + " was not detected in " + SEEDS + " seeds");
    }
}
