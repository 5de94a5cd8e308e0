package io.arewealive.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.codahale.metrics.health.HealthCheckRegistry;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.status.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs the examples of docs/health.md. */
class HealthPageIT {

    private static final Pattern EXAMPLE = Pattern.compile("(?s)```java\n(.*?)```");

    @AutoClose
    private final InMemoryAwa awa = new InMemoryAwa();

    private final QueueClient queue = new QueueClient();

    private static final class QueueClient {
        private boolean isConnected = true;
        private Runnable onConnect = () -> {};
        private Runnable onDisconnect = () -> {};

        boolean isConnected() {
            return isConnected;
        }

        void onConnect(Runnable listener) {
            onConnect = listener;
        }

        void onDisconnect(Runnable listener) {
            onDisconnect = listener;
        }

        void setConnected(boolean connected) {
            isConnected = connected;
            (connected ? onConnect : onDisconnect).run();
        }
    }

    @Test
    void everyExampleIsPartOfThisTest() throws IOException {
        String source = withoutSpace(Files.readString(Path.of("src/test/java/io/arewealive/test/HealthPageIT.java")));
        List<String> examples = EXAMPLE.matcher(Files.readString(Path.of("../../docs/health.md")))
                .results()
                .map(block -> block.group(1))
                .toList();

        assertEquals(6, examples.size());
        examples.forEach(example -> assertTrue(source.contains(withoutSpace(example)), example));
    }

    @Test
    void checkFollowsTheConnection() {
        awa.healthCheck("queue", () -> queue.isConnected() ? HealthResult.UP : HealthResult.down("not connected"));

        assertFollowsTheConnection("queue");
    }

    @Test
    void pushedResultIsVisibleAtOnce() {
        HealthReporter health = awa.healthReporter("queue", HealthOptions.DEFAULT.asEssential());
        queue.onConnect(() -> health.report(HealthResult.UP));
        queue.onDisconnect(() -> health.report(HealthResult.down("not connected")));

        queue.setConnected(false);
        assertEquals(List.of("queue DOWN"), results());
        queue.setConnected(true);
        assertEquals(List.of("queue UP"), results());
    }

    @Test
    void tagReachesPeersAndListener() {
        List<String> log = new ArrayList<>();
        awa.addPeerListener(event -> log.add(event.type() + " " + event.node().name()));

        awa.setTag("http", "https://web-1.test:8443");

        List<String> urls = awa.peers("http").stream()
                .map(node -> node.info().tags().get("http"))
                .toList();
        assertEquals(List.of("https://web-1.test:8443"), urls);
        assertEquals(List.of("JOINED this-node", "TAGS_CHANGED this-node"), log);
    }

    @Test
    void microProfileCheckIsPublished() {
        HealthCheck check = () -> new HealthCheckResponse(
                "Queue connection",
                queue.isConnected() ? HealthCheckResponse.Status.UP : HealthCheckResponse.Status.DOWN,
                Optional.empty());

        awa.healthCheck("queue", HealthOptions.DEFAULT.asImported(), () -> {
            boolean isUp = check.call().getStatus() == HealthCheckResponse.Status.UP;
            return isUp ? HealthResult.UP : HealthResult.down("");
        });

        assertFollowsTheConnection("queue");
    }

    @Test
    void dropwizardChecksArePublished() {
        var registry = new HealthCheckRegistry();
        registry.register("order queue", new com.codahale.metrics.health.HealthCheck() {
            @Override
            protected Result check() {
                return queue.isConnected() ? Result.healthy() : Result.unhealthy("not connected");
            }
        });

        for (String name : registry.getNames()) {
            awa.healthCheck(name.replaceAll("[^\\w.-]", "_"), HealthOptions.DEFAULT.asImported(), () -> {
                boolean isUp = registry.runHealthCheck(name).isHealthy();
                return isUp ? HealthResult.UP : HealthResult.down("");
            });
        }

        assertFollowsTheConnection("order_queue");
        registry.shutdown();
    }

    private void assertFollowsTheConnection(String check) {
        assertEquals(List.of(check + " UP"), results());
        queue.setConnected(false);
        awa.advanceClock(Duration.ofSeconds(5));
        assertEquals(List.of(check + " DOWN"), results());
    }

    private List<String> results() {
        return awa.status().sections().of(Section.HEALTH_CHECKS).stream()
                .map(row -> row.name() + " " + row.state())
                .toList();
    }

    private static String withoutSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
