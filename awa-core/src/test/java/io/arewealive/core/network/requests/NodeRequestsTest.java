package io.arewealive.core.network.requests;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Requests to a node that never answers. */
class NodeRequestsTest {

    @Test
    void reportsAListenerThatFailsAtATimeout() {
        NodeStatus silent = NodeStatus.COLUMNS.with(
                Statuses.node("db-2", NodeState.ONLINE, ""), Map.of("protocol", (long) Protocol.VERSION));
        try (var threads = new Threads("db-1", System::nanoTime);
                var requests =
                        new NodeRequests(threads, () -> Statuses.cluster(List.of(silent)), (node, message) -> {})) {

            requests.send("topic", List.of("db-2"), new byte[0], Duration.ofMillis(1), answer -> {
                throw new IllegalStateException("planted");
            });

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !threads.problems().isEmpty());
            assertTrue(threads.problems().get(0).message().contains("planted"), threads.problems()::toString);
        }
    }
}
