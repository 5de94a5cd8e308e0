package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.core.consensus.raft.PlantedBug;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulation of the key-value store detects deliberately planted bugs, and reports the right violation. */
class KvPlantedBugsTest {

    private static final int SEEDS = 400;

    record Planted(PlantedBug bug, String violation) {
        @Override
        public String toString() {
            return bug.toString();
        }
    }

    static List<Planted> bugs() {
        return List.of(
                new Planted(
                        PlantedBug.named("a leader that serves the reads of other nodes without confirming its quorum")
                                .seenAt(179)
                                .in(
                                        "consensus/machine/LinearReads",
                                        "remoteReads.put(token, new RemoteRead(from, question));\n        context.raft(new RaftInput.Read(token));",
                                        "context.send(from, new Message.ReadIndexReply(question, OptionalLong.of(context.raft.applied())));")
                                .in(
                                        "consensus/machine/LinearReads",
                                        "context.raft(new RaftInput.Read(token));\n            asked.put(token, new RequestedBatch(waiting, now));",
                                        "ready.add(new ReadyBatch(waiting, context.raft.applied()));"),
                        "not linearizable|decreasing numbers"),
                new Planted(
                        PlantedBug.named("a retry that is applied again")
                                .seenAt(195)
                                .in(
                                        "consensus/state/RecentCommands",
                                        "if (earlier != null) {",
                                        "if (earlier != null && earlier.index() < 0) {"),
                        "not linearizable"),
                new Planted(
                        PlantedBug.named("a lease that expires although it was renewed")
                                .seenAt(1)
                                .in(
                                        "consensus/keyvalue/KvState",
                                        "lease == null || lease.renewals() != renewals",
                                        "lease == null")
                                .in(
                                        "consensus/machine/LeaseExpiry",
                                        "if (term.isEmpty() || term.get().renewals() != due.renewals()) {",
                                        "if (term.isEmpty()) {")
                                .in(
                                        "consensus/machine/LeaseExpiry",
                                        "applied.leases().forEach(this::startTimer);",
                                        "applied.leases().stream().filter(each -> !byLease.containsKey(each)).forEach(this::startTimer);"),
                        "before its time"));
    }

    static List<Planted> furtherBugs() {
        return List.of(
                new Planted(
                        PlantedBug.named("a fencing token that is issued again after a snapshot")
                                .seenAt(1)
                                .in(
                                        "consensus/keyvalue/KvState",
                                        "out.i64(now.revision()).i64(now.lastLease());",
                                        "out.i64(now.revision()).i64(0);"),
                        "given out twice|all copies are equal"),
                new Planted(
                        PlantedBug.named("a new leader that expires all leases immediately")
                                .seenAt(1)
                                .in(
                                        "consensus/machine/LeaseExpiry",
                                        "startTimer(term);\n            }",
                                        "schedule(new Due(context.now.nanos(), term.lease(), term.renewals(), 0, false));\n            }"),
                        "before its time"),
                new Planted(
                        PlantedBug.named("keys that outlive their lease")
                                .seenAt(1)
                                .in(
                                        "consensus/keyvalue/KvState",
                                        "List.copyOf(lease.keys).forEach(key -> delete(key, cause, context));",
                                        ""),
                        "bound to"),
                new Planted(
                        PlantedBug.named("a snapshot without the ids of applied commands")
                                .seenAt(1)
                                .in(
                                        "consensus/state/RecentCommands",
                                        "commands.entrySet(),\n                (w, e)",
                                        "java.util.List.<Map.Entry<CommandId, RememberedOutcome>>of(),\n                (w, e)"),
                        "all copies are equal"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("R2")
    void detectsPlantedBugs(Planted planted) throws Exception {
        find(planted, "consensus.machine.KvSeedRun", SEEDS);
    }

    /** The long test below is run rarely, but a change of the sources must not break it unnoticed. */
    @Test
    void furtherBugsCompile() {
        assertFalse(furtherBugs().isEmpty());
        furtherBugs().forEach(planted -> planted.bug().requireCompilable());
    }

    @ParameterizedTest
    @MethodSource("furtherBugs")
    @Tag("long")
    void detectsFurtherPlantedBugs(Planted planted) throws Exception {
        find(planted, "consensus.machine.KvSeedRun", SEEDS);
    }

    static void find(Planted planted, String runner, int seeds) throws ReflectiveOperationException {
        LongFunction<Optional<String>> run = planted.bug().plant(runner);
        Pattern violation = Pattern.compile(planted.violation());
        for (int i = 0; i < seeds; i++) {
            long seed = (planted.bug().firstSeed() - 1 + i) % seeds + 1;
            Optional<String> found = run.apply(seed);
            if (found.filter(message -> violation.matcher(message).find()).isPresent()) {
                System.out.println(planted + ": " + found.get().lines().limit(3).toList());
                return;
            }
        }
        fail(planted + " was not detected in " + seeds + " seeds");
    }
}
