package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares {@code awaPackageTable} with the packages in {@code awa status --json}. */
final class PackageRows {

    private static final String TABLE = ".1.9.1";
    private static final List<String> COLUMNS =
            List.of("", "", "name", "state", "node", "token", "since", "candidates", "addresses", "why", "problem");
    private static final List<String> STATES = List.of(
            "", "waiting", "starting", "running", "degraded", "halting", "halted", "failing", "failed", "blocked");

    private PackageRows() {}

    /** Configures a server to run the package {@code web}, which only creates a marker file. */
    static void prepare(LaunchedServer server, Path home) {
        try {
            Path scripts = Files.createDirectories(home.resolve("packages"));
            Path script = Files.writeString(scripts.resolve("web"), """
                    #!/bin/sh
                    mark=%s/started.$AWA_NODE
                    case $1 in start) touch $mark ;; stop) rm $mark ;; status) test -f $mark ;; esac
                    """.formatted(home));
            if (!script.toFile().setExecutable(true)) {
                throw new IOException(script + " cannot be made executable");
            }
            Files.writeString(
                    server.directory().resolve("awa.properties"),
                    "awa.packages=" + scripts + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the package runs and the agent shows it as status does. */
    static void assertSame(LaunchedServer server) {
        await(server.name() + " shows the package")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> {
                    Map<String, String> before = ofStatus(server);
                    Map<String, String> shown = ofAgent(Agent.of(server));
                    if (!before.equals(ofStatus(server)) || !"running".equals(before.get("state"))) {
                        return false;
                    }
                    assertEquals(before, shown, server.name());
                    return true;
                });
    }

    private static Map<String, String> ofAgent(Agent agent) {
        Map<String, String> row = new TreeMap<>();
        agent.walk(TABLE).forEach((oid, value) -> {
            String column = COLUMNS.get(
                    Integer.parseInt(oid.substring(TABLE.length() + 1).replaceAll("\\..*", "")));
            row.put(
                    column,
                    switch (column) {
                        case "state" -> STATES.get(Integer.parseInt(value));
                        case "token" -> value;
                        case "since" -> tenths(Agent.time(value));
                        default -> Agent.text(value);
                    });
        });
        return row;
    }

    private static Map<String, String> ofStatus(LaunchedServer server) {
        Map<String, String> row = new TreeMap<>();
        for (JsonObject each : server.status().getJsonArray("packages").getValuesAs(JsonObject.class)) {
            each.forEach((column, value) -> {
                if (value != JsonValue.NULL) {
                    row.put(
                            column,
                            column.equals("since") ? tenths(Instant.parse(each.getString(column))) : text(value));
                }
            });
        }
        return row;
    }

    private static String text(JsonValue value) {
        if (value instanceof JsonArray texts) {
            return texts.getValuesAs(JsonString.class).stream()
                    .map(JsonString::getString)
                    .collect(Collectors.joining("; "));
        }
        return value instanceof JsonString text ? text.getString() : value.toString();
    }

    private static String tenths(Instant time) {
        return Long.toString(time.toEpochMilli() / 100);
    }
}
