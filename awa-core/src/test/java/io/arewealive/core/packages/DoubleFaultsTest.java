package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.SimCluster.Fence;
import io.arewealive.core.packages.SimHost.Behavior;
import io.arewealive.core.packages.SimHost.Word;
import io.arewealive.failover.PackageStatus.PackageState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each loss of the holder, combined with each broken command of its script. Random seeds reach most of these rarely. */
@Tag("R16")
@Tag("slow")
class DoubleFaultsTest {
    private static final Map<String, Consumer<SimHost>> LOSSES = new TreeMap<>(Map.of(
            "server killed",
            SimHost::killServer,
            "supervisor killed, too",
            SimHost::killServerAndSupervisor,
            "cut off",
            host -> host.cut(20)));

    private static final List<Map<Word, Behavior>> SCRIPTS = List.of(
            Map.of(),
            Map.of(Word.STOP, Behavior.FAIL),
            Map.of(Word.STATUS, Behavior.UNUSABLE),
            Map.of(Word.STOP, Behavior.HANG, Word.STATUS, Behavior.FAIL));

    @ParameterizedTest
    @CsvSource({
        "NONE, stop, 0",
        "NONE, stop, 20",
        "IGNORED, freeze, 0",
        "IGNORED, freeze, 20",
        "DECLARED, stop, 0",
        "AGENT, freeze, 20",
        "WATCHDOG, stop, 0"
    })
    void recordsStayTrueAndThePackageRunsAgainAfterTheRepair(Fence fence, String quorumLoss, int secondsUntilRestart) {
        LOSSES.forEach((name, loss) -> SCRIPTS.forEach(script -> assertDoesNotThrow(
                () -> {
                    var cluster = new SimCluster(1, fence);
                    SimHost holder = cluster.hosts.get(0);
                    cluster.define(Map.of("preferred_owner", "n1", "quorum_loss", quorumLoss));
                    cluster.run(8);
                    assertEquals(List.of(holder), cluster.running());

                    holder.behaviors.putAll(script);
                    loss.accept(holder);
                    cluster.run(secondsUntilRestart);
                    holder.startServer();
                    cluster.run(30 - secondsUntilRestart);

                    holder.behaviors.clear();
                    holder.startServer();
                    for (int second = 0;
                            cluster.running().size() != 1 || cluster.shown().state() != PackageState.RUNNING;
                            second++) {
                        assertTrue(second < 100, () -> cluster.shown().toString());
                        cluster.run(1);
                    }
                },
                name + ", " + script)));
    }
}
