package io.arewealive.core.failover.hook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.config.ConfigException;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.status.Section;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Drivers from the configuration, in a cluster with one node. */
@EnabledOnOs(OS.LINUX)
class DriversIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    @Tag("C9")
    @Tag("C15")
    void notifiesScriptAndWebhookOfLeadership() throws Exception {
        BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(requests.size() == 1 ? 503 : 204, -1);
            exchange.close();
        });
        server.start();
        String line = "echo \"$1 $AWA_NODE $((AWA_TOKEN > 0)) $MY_VAR\" >>calls";
        try (Awa awa = node().set("awa.master", "true")
                .set("awa.hooks.proxy.kind", "script")
                .set("awa.hooks.proxy.shell", "/bin/bash")
                .set("awa.hooks.proxy.directory", directory.toString())
                .set("awa.hooks.proxy.environment", "MY_VAR=2")
                .set("awa.hooks.proxy.start", "set -- start; " + line)
                .set("awa.hooks.proxy.stop", "set -- stop; " + line)
                .set("awa.hooks.chat.kind", "webhook")
                .set(
                        "awa.hooks.chat.url",
                        "http://127.0.0.1:" + server.getAddress().getPort() + "/")
                .start()) {
            await().atMost(MINUTE)
                    .until(() -> awa.status().sections().of(Section.DRIVERS).stream()
                                    .filter(driver -> driver.state() == DriverState.STARTED)
                                    .count()
                            == 2);
            assertEquals(
                    List.of("chat", "proxy"),
                    awa.status().sections().of(Section.DRIVERS).stream()
                            .map(DriverStatus::name)
                            .toList());
            assertTrue(awa.exec().past().stream()
                    .anyMatch(execution -> execution.what().equals("driver proxy: start")));
        } finally {
            server.stop(0);
        }
        List<String> calls = Files.readAllLines(directory.resolve("calls"));
        assertEquals(List.of("start n1 1 2", "stop n1 1 2"), calls.subList(calls.size() - 2, calls.size()));
        String first = requests.poll(1, TimeUnit.MINUTES);
        assertEquals(first, requests.poll(1, TimeUnit.MINUTES), "a failed request is repeated");
        assertTrue(
                first.startsWith(
                        "{\"text\":\"n1 is now the leader of master\",\"leadership\":\"master\",\"node\":\"n1\",\"leads\":true,\"token\":"),
                first);
        assertTrue(requests.poll(1, TimeUnit.MINUTES).contains("\"leads\":false"));
    }

    @Test
    void rejectsIncompleteDriverSettingsBeforeStart() throws IOException {
        assertEquals("missing setting awa.hooks.proxy.start", refusal(node().set("awa.hooks.proxy.kind", "script")));
        assertEquals(
                "there is no driver of the kind \"slack\"; the available kinds are log, script, webhook on this class path",
                refusal(node().set("awa.hooks.proxy.kind", "slack")));
        assertEquals("missing setting awa.hooks.proxy.kind", refusal(node().set("awa.hooks.proxy.start", "x")));
    }

    private static String refusal(AwaBuilder builder) {
        return assertThrows(ConfigException.class, builder::start)
                .problems()
                .get(0)
                .message();
    }

    private static AwaBuilder node() throws IOException {
        return Awa.builder()
                .cluster("drivers")
                .name("n1")
                .set("awa.node.port", Integer.toString(Ports.free()))
                .set("awa.data", "memory")
                .first();
    }
}
