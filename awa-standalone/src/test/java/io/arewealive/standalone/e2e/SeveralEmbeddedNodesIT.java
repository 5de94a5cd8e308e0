package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.standalone.QuickCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    /** Runs a node with JMX, a node of another cluster without JMX, and optionally two nodes of a third cluster. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path home = Path.of(args[0]);
        List<Awa> nodes = new ArrayList<>();
        nodes.add(node(home, "orders", "orders-1").first().start());
        nodes.add(node(home, "hidden", "hidden-1")
                .first()
                .set("awa.jmx.enabled", "false")
                .start());
        if (args.length > 1) {
            Awa first = node(home, "billing", "billing-1").first().start();
            nodes.add(first);
            first.awaitJoined(LaunchedServer.LONGEST);
            nodes.add(node(home, "billing", "billing-2")
                    .join(first.status().nodes().get(0).address())
                    .start());
        }
        int unused = System.in.read();
        nodes.forEach(Awa::close);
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
        service.waitFor();
    }

    @Test
    void dataDirectorySelectsNode() throws Exception {
        service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString(), "with-billing");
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
    void commandForNodeWithoutJmxDoesNotChangeOtherCluster() throws Exception {
        service = EmbeddedCommandsIT.startMain(home, getClass(), home.toString());
        awaitJoined("orders-1", "hidden-1");
        assertEquals(0, awa("orders-1", "kv", "set", "owner", "orders").code());

        var refused = awa("hidden-1", "kv", "set", "owner", "hidden");

        assertEquals("orders\n", awa("orders-1", "kv", "get", "owner").out());
        assertNotEquals(0, refused.code());
        assertTrue(refused.err().contains("awa.jmx.enabled"), refused::err);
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
