package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventStream;
import io.arewealive.jmx.Server;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.LongStream;

/** Uses everything that reads the state of a server: commands, pages, MBeans and SNMP tables. */
final class Readers {
    private static final String HTTP_PORT = "awa.http.port=";
    private static final String EVENT_MESSAGES = ".1.4.1.6";
    private static final List<String> PAGES = List.of("/", "/status.json", "/metrics", "/health");
    private static final List<String> COMMANDS = List.of(
            "action list",
            "changes",
            "check list",
            "config show",
            "events",
            "events --local",
            "history",
            "kv list",
            "kv status",
            "leadership list",
            "lock list",
            "log status",
            "member list",
            "node list",
            "package status",
            "schedule list");

    private Readers() {}

    /** Enables all interfaces of a server before its start. */
    static void prepare(LaunchedServer node) {
        Agent.prepare(node);
        add(node, HTTP_PORT + Ports.free());
    }

    /** Adds a line to the settings of a prepared server. */
    static void add(LaunchedServer node, String setting) {
        try {
            Files.writeString(settings(node), setting + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void assertAllWork(LaunchedServer node) throws Exception {
        await(node.name() + " is up to date")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> node.status().getBoolean("synced") && node.status().getBoolean("quorum"));
        for (String command : COMMANDS) {
            for (String line : List.of(command, command + " --json")) {
                LaunchedServer.Result result = node.awa(line.split(" "));
                // Some commands report the state of checks or packages by their exit code.
                assertTrue(result.code() == 0 || result.err().isEmpty(), () -> line + ": " + result);
            }
        }
        assertPagesWork(node);
        Beans.read(node.data(), "monitor")
                .forEach((name, value) -> assertFalse(
                        name.startsWith("io.arewealive") && value.matches("(?s)javax?\\.[\\w.]*Exception.*"),
                        () -> name + ": " + value));
        assertFalse(Agent.of(node).walk("").isEmpty());
        assertEventTableIsComplete(node);
    }

    /** Returns the address of a page of a prepared server. */
    static URI page(LaunchedServer node, String page) throws IOException {
        String port = Files.readAllLines(settings(node)).stream()
                .filter(line -> line.startsWith(HTTP_PORT))
                .findFirst()
                .orElseThrow()
                .substring(HTTP_PORT.length());
        return URI.create("http://127.0.0.1:" + port + page);
    }

    private static void assertPagesWork(LaunchedServer node) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newHttpClient();
        for (String page : PAGES) {
            HttpResponse<String> response =
                    client.send(HttpRequest.newBuilder(page(node, page)).build(), HttpResponse.BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), () -> page + ": " + response.body());
        }
    }

    private static void assertEventTableIsComplete(LaunchedServer node) {
        long last;
        try (Server server = node.connect()) {
            last = server.events().last(EventStream.CLUSTER);
        }
        var rows = Agent.of(node).walk(EVENT_MESSAGES).keySet();
        assertTrue(
                last > 0
                        && LongStream.rangeClosed(1, last).allMatch(each -> rows.contains(EVENT_MESSAGES + "." + each)),
                () -> node.name() + " has " + last + " events, but its table only " + rows);
    }

    private static Path settings(LaunchedServer node) {
        return node.directory().resolve("awa.properties");
    }
}
