package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** All nodes and all views agree on each state and its start time, through a series of failures. */
@EnabledOnOs(OS.LINUX)
class ViewsAgreeIT {

    /** Longer than the shortest period without a leader that the cluster records. */
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(500);

    private final NodeViews views = new NodeViews();

    @Test
    void agreeThroughACrashARestartALostQuorumAndARecovery(@TempDir Path home) {
        try (var cluster = LaunchedCluster.of(home, 3, server -> Readers.prepare(server.withoutDatabase()))) {
            LaunchedServer viewer = cluster.server(1);
            awaitAgreement(cluster, "online", "online", "online");

            cluster.server(3).kill9();
            NodeViews.State crashed =
                    awaitAgreement(cluster, "online", "online", "offline").get("db-3");

            viewer.kill9();
            viewer.start().awaitServing();
            assertEquals(
                    crashed,
                    awaitAgreement(cluster, "online", "online", "offline").get("db-3"));

            cluster.server(2).kill9();
            await().atMost(LaunchedServer.LONGEST).until(() -> !viewer.status().getBoolean("quorum"));
            Map<String, NodeViews.State> alone = awaitAgreement(cluster, "online", "offline", "offline");
            assertEquals(crashed, alone.get("db-3"));
            Instant lost = alone.get("db-2").since();
            await().atMost(LaunchedServer.LONGEST).until(() -> Instant.now().isAfter(lost.plus(OUTAGE)));

            cluster.server(3).start().awaitServing();
            await().atMost(LaunchedServer.LONGEST).pollInterval(POLL).untilAsserted(() -> {
                Instant shown = awaitAgreement(cluster, "online", "offline", "online")
                        .get("db-2")
                        .since();
                // A survivor that was the leader may have proposed its decision a moment after its observation.
                assertTrue(Duration.between(lost, shown).abs().toMillis() <= 2_100, lost + " became " + shown);
            });

            cluster.restore();
            awaitAgreement(cluster, "online", "online", "online");
        }
    }

    /** Waits until every view of every running server shows these states with the same times, and returns them. */
    private Map<String, NodeViews.State> awaitAgreement(LaunchedCluster cluster, String... expected) {
        List<LaunchedServer> running =
                cluster.servers().stream().filter(LaunchedServer::isRunning).toList();
        var agreed = new AtomicReference<Map<String, NodeViews.State>>();
        await().atMost(LaunchedServer.LONGEST).pollInterval(POLL).untilAsserted(() -> {
            Map<String, NodeViews.State> states = NodeViews.ofJava(running.get(0));
            assertEquals(
                    List.of(expected),
                    states.values().stream().map(NodeViews.State::word).toList());
            for (LaunchedServer server : running) {
                views.of(server).forEach((view, shown) -> assertEquals(states, shown, view + " of " + server.name()));
            }
            agreed.set(states);
        });
        return agreed.get();
    }
}
