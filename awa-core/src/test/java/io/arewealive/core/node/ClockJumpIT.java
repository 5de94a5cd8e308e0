package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.arewealive.Awa;
import io.arewealive.command.Outcome;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeState;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The wall clock of one host jumps by hours, forward and back. The status reports it, and nothing else changes. */
@EnabledOnOs(OS.LINUX)
class ClockJumpIT {

    private static final Set<EventType> DISTURBANCES = EnumSet.of(EventType.NODE_STATUS, EventType.LEADER);

    @TempDir
    private Path directory;

    /** A clock with an adjustable offset. */
    private static final class AdjustableClock implements InstantSource {
        private volatile Duration offset = Duration.ZERO;

        @Override
        public Instant instant() {
            return InstantSource.system().instant().plus(offset);
        }
    }

    @Test
    @Tag("long")
    void keepsNodesAndLeaderWhenClockJumps() throws Exception {
        var clock = new AdjustableClock();
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongTimeout()) {
            cluster.withClock(clock).start("a", 18_190, true, 0);
            cluster.withClock(InstantSource.system()).start("b", 18_191, false, 18_190);
            cluster.start("c", 18_192, false, 18_190);
            cluster.awaitConverged("a", "b", "c");
            awaiting().until(() -> cluster.node("a").status().voters().size() == 3);
            awaiting().until(() -> all(cluster, NodeState.ONLINE));
            long term = cluster.node("b").status().term();
            List<String> disturbances = listen(cluster);

            for (long hours : new long[] {6, 0, -30}) {
                clock.offset = Duration.ofHours(hours);
                awaiting()
                        .until(() ->
                                shown(cluster, "b").equals(hours == 0 ? "" : "its clock differs by " + hours * 3600));
                awaiting()
                        .during(Duration.ofMillis(800))
                        .until(() -> all(cluster, NodeState.ONLINE) && disturbances.isEmpty());
                int port = (int) (1_000 + hours);
                for (String name : List.of("a", "b")) {
                    var outcome = cluster.node(name).nodes().add(name + port, "127.1.0.1", port);
                    assertInstanceOf(Outcome.Done.class, outcome);
                }
            }
            cluster.awaitConverged("a", "b", "c");
            assertEquals(term, cluster.node("b").status().term());
            assertEquals(List.of(), disturbances);
        }
    }

    private static List<String> listen(TestCluster cluster) {
        List<String> disturbances = new CopyOnWriteArrayList<>();
        for (Awa awa : new ArrayList<>(cluster.nodes.values())) {
            awa.addListener(event -> record(event, disturbances), EnumSet.allOf(EventStream.class));
        }
        return disturbances;
    }

    private static void record(Event event, List<String> disturbances) {
        if (DISTURBANCES.contains(event.type())) {
            disturbances.add(event.toString());
        }
    }

    private static boolean all(TestCluster cluster, NodeState state) {
        return cluster.nodes.keySet().stream()
                .allMatch(
                        viewer -> List.of("a", "b", "c").stream().allMatch(name -> cluster.sees(viewer, name, state)));
    }

    /** The reported clock difference of node a, in whole seconds; empty if none is reported. */
    private static String shown(TestCluster cluster, String viewer) {
        return cluster.node(viewer).status().problems().stream()
                .filter(problem -> problem.subject().equals("a"))
                .map(problem -> problem.message())
                .filter(text -> text.contains("clock"))
                .map(text -> text.substring(0, text.indexOf('.')))
                .findFirst()
                .orElse("");
    }
}
