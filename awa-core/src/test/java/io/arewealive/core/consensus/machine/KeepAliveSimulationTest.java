package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.consensus.machine.KvPlantedBugsTest.Planted;
import io.arewealive.core.consensus.raft.PlantedBug;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random runs with all kinds of faults in which no lease of a leadership may expire early, and bugs that such runs must detect. */
class KeepAliveSimulationTest {

    static List<Planted> bugs() {
        return List.of(
                planted(
                        "a new leader that knows only the renewals in the log",
                        1,
                        "LeaseExpiry",
                        "? keptAlive(due, term, lastKeepAlive)",
                        "? due"),
                planted(
                        "a keep-alive that is confirmed without a quorum",
                        3,
                        "LeaseKeepAlives",
                        "context.raft(new RaftInput.Read(lastToken, false));",
                        "readEnded(lastToken, true);"));
    }

    private static Planted planted(String name, int seed, String type, String original, String replacement) {
        return new Planted(
                PlantedBug.named(name).seenAt(seed).in("consensus/machine/" + type, original, replacement),
                "before its time");
    }

    @Test
    void noLeaseExpiresEarly() {
        LongStream.concat(
                        LongStream.rangeClosed(1, 6),
                        bugs().stream().mapToLong(each -> each.bug().firstSeed()))
                .distinct()
                .forEach(KvChaos::runLeaderships);
    }

    @Test
    @Tag("long")
    void noLeaseExpiresEarlyWithManySeeds() {
        LongStream.rangeClosed(7, Long.getLong("test.keepalive.seeds", 100)).forEach(KvChaos::runLeaderships);
    }

    /** The long test below is run rarely, but a change of the sources must not break it unnoticed. */
    @Test
    void bugsCompile() {
        assertFalse(bugs().isEmpty());
        bugs().forEach(planted -> planted.bug().requireCompilable());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void detectsPlantedBugs(Planted planted) throws Exception {
        KvPlantedBugsTest.find(planted, "consensus.machine.KeepAliveSeedRun", 400);
    }
}
