package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.testkit.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two empty nodes whose third address has no node, with a seed list and with an expected number of instances. */
@Tag("A4")
class MissingSeedIT {

    /** Shorter than the wait for an address, so that a test fails if the nodes only form their cluster after it. */
    private static final Duration WITHOUT_WAIT = Duration.ofSeconds(40);

    private final List<Integer> ports = Ports.free(3);
    private final List<Awa> nodes = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void closeAll() {
        nodes.forEach(Awa::close);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoOfThreeLoopbackPortsFormClusterWithoutWaiting(boolean usesSeedList) {
        startTwoNodes(usesSeedList);

        awaitCluster();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodesWaitForHungProcessUntilItsPortRefusesConnections(boolean usesSeedList) throws Exception {
        try (var hung = new ServerSocket(ports.get(2), 50, InetAddress.getLoopbackAddress())) {
            startTwoNodes(usesSeedList);

            String reason = "for an answer from 127.0.0.1:" + hung.getLocalPort();
            for (Awa awa : nodes) {
                awaiting().until(() -> awa.status().problems().toString().contains(reason));
                assertFalse(awa.awaitJoined(Duration.ofMillis(1)));
            }
        }

        awaitCluster();
    }

    private void startTwoNodes(boolean usesSeedList) {
        String[] list = ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
        for (int port : ports.subList(0, 2)) {
            AwaBuilder builder = Awa.builder()
                    .cluster("orders")
                    .name("n" + port)
                    .host("127.0.0.1")
                    .port(port)
                    .data(home.resolve("n" + port))
                    .set("awa.store", "none");
            AwaBuilder listed =
                    usesSeedList ? builder.bootstrap(list) : builder.join(list).expectedInstances(2);
            nodes.add(listed.start());
        }
    }

    private void awaitCluster() {
        awaiting().atMost(WITHOUT_WAIT).untilAsserted(() -> {
            for (Awa awa : nodes) {
                assertTrue(awa.status().synced() && awa.nodes().list().size() == 2, awa.status()::toString);
            }
        });
    }
}
