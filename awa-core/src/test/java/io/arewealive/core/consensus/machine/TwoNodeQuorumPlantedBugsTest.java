package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.arewealive.core.consensus.machine.KvPlantedBugsTest.Planted;
import io.arewealive.core.consensus.raft.PlantedBug;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the simulation of two nodes with a tie-breaker detects deliberately planted bugs. */
@Tag("C18")
class TwoNodeQuorumPlantedBugsTest {

    private static final int SEEDS = 1_000;

    static List<Planted> bugs() {
        return List.of(
                        bug("continuing alone without waiting for the tie-breaker", 18)
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "        unconfirmedNumber = next.number();\n",
                                        "        soloRight = next.alone().flatMap(me -> other()).map(it -> new SoloRight(it, context.raft.remoteUpdates())); soloRight.ifPresent(this::decideAlone);"),
                        bug("claiming a record that names the other node", 84)
                                .in("consensus/machine/TwoNodeQuorum", "named.equals(Optional.of(other)) || ", "")
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "boolean isMine = named.isPresent();",
                                        "boolean isMine = named.equals(Optional.of(context.self()));"),
                        bug("a record that is set to both before the other node has caught up", 143)
                                .in("consensus/machine/TwoNodeQuorum", " >= jointFromIndex", " >= 0")
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "return matched > 0",
                                        "return true || matched > 0"),
                        bug("a write that needs only one disk while the record says both", 444)
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "        soloRight = Optional.empty();\n        unconfirmedNumber",
                                        "        unconfirmedNumber"),
                        bug("a lost response of the tie-breaker that counts as a confirmation", 313)
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "            problem = Optional.of(failed.reason());\n",
                                        "            if (request.write().isPresent()) { written(request, request.write().get()); return; } problem = Optional.of(failed.reason());"),
                        bug("claiming a record from a backup", 510)
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "        return highest.filter(it -> it.epoch().equals(context.epoch))",
                                        "        return highest.filter(it -> it.number() < 0)"),
                        bug("deciding alone after only reading the own name in the record", 510)
                                .in(
                                        "consensus/machine/TwoNodeQuorum",
                                        "        isRecordKnown = true;\n        lastReadNanos = context.now.nanos();\n        if (isChanged) {",
                                        "        isRecordKnown = true;\n        lastReadNanos = context.now.nanos();\n        if (record.flatMap(TieBreakerRecord::alone).equals(Optional.of(context.self())) && soloRight.isEmpty()) { soloRight = other().map(it -> new SoloRight(it, context.raft.remoteUpdates())); }\n        if (isChanged) {"))
                .stream()
                .map(bug ->
                        new Planted(bug, "not linearizable|all copies are equal|two led|fencing|all joined and equal"))
                .toList();
    }

    private static PlantedBug bug(String name, long seed) {
        return PlantedBug.named(name).seenAt(seed);
    }

    /** Creating a bug fails if the code that it replaces has changed. The long test below would notice that late. */
    @Test
    void bugsMatchTheSources() {
        assertNotNull(bugs().iterator().next());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void detectsPlantedBugs(Planted planted) throws Exception {
        KvPlantedBugsTest.find(planted, "consensus.machine.TwoNodeQuorumSeedRun", SEEDS);
    }
}
