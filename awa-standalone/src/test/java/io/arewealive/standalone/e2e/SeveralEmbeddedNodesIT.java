package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.base.files.Directories;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.jmx.Server;
import io.arewealive.node.NodeId;
import io.arewealive.standalone.QuickCommands;
import io.arewealive.standalone.control.JmxServers;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a JVM with several nodes, such as a servlet container with several applications. */
@Tag("A17")
class SeveralEmbeddedNodesIT {

    @TempDir
    private Path home;

    private Process service;

    /** Runs a node with JMX, and the other nodes of the scenario that the second argument names. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path home = Path.of(args[0]);
        Awa orders = node(home, "orders", "orders-1").first().start();
        List<Awa> nodes = new ArrayList<>(List.of(orders));
        if (args[1].equals("billing")) {
            Awa first = node(home, "billing", "billing-1").first().start();
            nodes.add(first);
            nodes.add(node(home, "billing", "billing-2").join(address(first)).start());
        } else {
            // Nothing listens on port 1, so this node never joins.
            nodes.add(withoutJmx(node(home, "waiting", "waiting-1").join("127.0.0.1:1")));
            nodes.add(withoutJmx(node(home, "hidden", "hidden-1").first()));
            nodes.add(withoutJmx(node(home, "orders", "orders-2").join(address(orders))));
        }
        int unused = System.in.read();
        nodes.forEach(Awa::close);
    }

    private static String address(Awa node) throws InterruptedException {
        node.awaitJoined(LaunchedServer.LONGEST);
        return node.status().nodes().get(0).address();
    }

    private static Awa withoutJmx(AwaBuilder node) {
        return node.set("awa.jmx.enabled", "false").start();
    }

    private static AwaBuilder node(Path home, String cluster, String name) {
        return Awa.builder()
                .cluster(cluster)
                .name(name)
                .data(home.resolve(name))
                .port(0)
                .set("awa.store", "none");
    }

    @AfterEach
    void stopService() throws Exception {
        service.getOutputStream().close();
        try {
            assertTrue(service.waitFor(LaunchedServer.LONGEST.toMillis(), TimeUnit.MILLISECONDS), "the service exits");
        } finally {
            service.destroyForcibly();
        }
    }

    @Test
    void dataDirectorySelectsNode() throws Exception {
        service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString(), "billing");
        awaitJoined("orders-1", "billing-1", "billing-2");

        assertEquals(0, awa("orders-1", "kv", "set", "owner", "orders").code());
        assertEquals(0, awa("billing-1", "kv", "set", "owner", "billing").code());

        assertEquals("orders\n", awa("orders-1", "kv", "get", "owner").out());
        assertEquals("billing\n", awa("billing-2", "kv", "get", "owner").out());
        for (String node : List.of("orders-1", "billing-1", "billing-2")) {
            String status = awa(node, "status", "--json").out();
            assertTrue(status.contains("\"viewer\": \"" + node + "\""), status);
        }
    }

    @Test
    void commandForNodeWithoutJmxDoesNotReachOtherNode() throws Exception {
        service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString(), "without-jmx");
        awaitJoined("orders-1", "hidden-1", "orders-2");
        assertEquals(0, awa("orders-1", "kv", "set", "owner", "orders").code());

        for (String node : List.of("hidden-1", "waiting-1", "orders-2")) {
            var refused = awa(node, "kv", "set", "owner", node);

            assertEquals("orders\n", awa("orders-1", "kv", "get", "owner").out());
            assertNotEquals(0, refused.code());
            assertTrue(refused.err().contains("awa.jmx.enabled"), refused::err);
        }
    }

    @Test
    void openConnectionFollowsRestartWithEmptyDirectory() throws Exception {
        service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString(), "billing");
        awaitJoined("orders-1", "billing-1", "billing-2");
        try (Server server = new JmxServers("").of(home.resolve("orders-1"), Duration.ofSeconds(20))) {
            NodeId before = server.status().viewerId();

            stopService();
            for (String node : List.of("orders-1", "billing-1", "billing-2")) {
                Directories.delete(home.resolve(node));
            }
            service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString(), "billing");
            awaitJoined("orders-1", "billing-1", "billing-2");

            ClusterStatus after = server.status();
            assertEquals("orders-1", after.viewer());
            assertNotEquals(before, after.viewerId());
        }
    }

    private void awaitJoined(String... nodes) {
        for (String node : nodes) {
            await(node + " has joined")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> KnownNodes.read(home.resolve(node)).isPresent());
        }
    }

    private LaunchedServer.Result awa(String node, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--data", home.resolve(node).toString()));
        var run = QuickCommands.run(home, all.toArray(String[]::new));
        return new LaunchedServer.Result(run.code(), run.out(), run.err());
    }
}
