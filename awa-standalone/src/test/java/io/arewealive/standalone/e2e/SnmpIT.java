package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.Server;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The SNMP agents of three servers: after one server is killed, while the leader is killed, and when only one server is left. */
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SnmpIT {

    private static final String NODES = ".1.2.1";
    private static final String QUORUM = ".1.1.3.0";
    private static final String LEADER = ".1.1.4.0";
    /** Columns that every node has. */
    private static final List<String> REQUIRED = List.of("2", "3", "4", "5", "6", "11", "13");
    /** Columns that change only with an event. */
    private static final List<String> STABLE = List.of("2", "3", "4", "5", "6", "11", "13", "14", "15");

    /** Columns that only grow while a node runs: the version of its table, when it was last seen, and its uptime. */
    private static final List<String> GROWING = List.of("7", "10", "12");

    private static final List<String> STATES = List.of("", "unknown", "online", "suspect", "offline", "left");
    private static final List<String> ROLES = List.of("", "none", "observer", "voter", "leader", "witness");
    private static final int ROWS = 100;
    private static final Path CHECK = Path.of("src/dist/bin/check_awa").toAbsolutePath();

    private LaunchedCluster cluster;

    @BeforeAll
    void start(@TempDir Path home) {
        cluster = LaunchedCluster.of(home, 3, host -> {
            Agent.prepare(host.withoutDatabase());
            PackageRows.prepare(host, home);
        });
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void showsSameNodesAsStatus() {
        awa(0, "node", "add", "spare", "127.1.0.9", "7800");
        awa(
                0,
                "package",
                "init",
                cluster.server(1).directory().resolve("../packages/web").toString());
        cluster.servers().forEach(PackageRows::assertSame);
        assertTrue(check("--package", "web").out().startsWith("AWA OK - awa: web runs on db-"));
        awa(0, "package", "stop", "web");
        awa(0, "maintenance", "on", "db-3", "--for", "1h", "--reason", "new disk");
        cluster.servers().forEach(SnmpIT::assertSame);

        cluster.server(3).kill9();
        for (LaunchedServer survivor : survivors()) {
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> nodes(Agent.of(survivor)).get("db-3").get("5").equals("offline"));
            assertSame(survivor);
        }
        awa(0, "maintenance", "off", "db-3");
        awa(0, "node", "delete", "spare", "--force");
        cluster.restore();
        cluster.servers().forEach(SnmpIT::assertSame);
    }

    @Test
    @Order(2)
    void walksAreOrderedAndCompleteDuringElection() throws Exception {
        try (Server server = cluster.server(1).connect()) {
            for (int i = 0; i < ROWS; i++) {
                server.nodes()
                        .add(server.nodes().newCommandId(), "node-" + i, "127.1.0.9", 7800, Duration.ofSeconds(5));
            }
        }
        cluster.servers()
                .forEach(host -> await().atMost(LaunchedServer.LONGEST)
                        .until(() -> nodes(Agent.of(host)).size() == ROWS + 3));
        String name = Agent.text(Agent.of(cluster.server(1)).walk(".1.1"), LEADER);
        LaunchedServer leader = cluster.servers().stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
        List<LaunchedServer> others =
                cluster.servers().stream().filter(host -> host != leader).toList();
        walkAll(others, leader);
        leader.start().awaitServing();
        awaitQuorum(leader);
    }

    @Test
    @Order(3)
    void lastServerRespondsAndReportsLostQuorum() {
        LaunchedServer last = cluster.server(2);
        cluster.server(1).kill9();
        cluster.server(3).kill9();
        Agent agent = Agent.of(last);
        await("neither quorum nor leader").atMost(LaunchedServer.LONGEST).until(() -> {
            Map<String, String> cluster = agent.walk(".1.1");
            return cluster.get(QUORUM).equals("2")
                    && cluster.get(LEADER).isEmpty()
                    && cluster.get(".1.1.7.0").equals("1"); // nodes online: the losses are reported one by one
        });

        assertComplete(agent.walk(NODES));
        Map<String, String> cluster = agent.walk(".1.1");
        assertEquals("3", cluster.get(".1.1.17.0"), "critical");
        assertSame(last);
        LaunchedServer.Result check = check();
        assertEquals(2, check.code(), check::toString);
        assertTrue(check.out().contains("AWA CRITICAL - awa: 1 of 103 online"), check::toString);
        assertTrue(check.out().contains("no quorum"), check::toString);
        assertTrue(check.out().contains("(seen by db-2)"), check::toString);
    }

    /** Walks the agents of these servers repeatedly, from before the leader is killed until all of them report another one. */
    private static void walkAll(List<LaunchedServer> servers, LaunchedServer leader) throws Exception {
        var done = new AtomicBoolean();
        ExecutorService walkers = Executors.newFixedThreadPool(servers.size());
        try {
            List<CompletableFuture<Integer>> walks = servers.stream()
                    .map(host -> CompletableFuture.supplyAsync(
                            () -> {
                                int times = 0;
                                do {
                                    assertComplete(Agent.of(host).walk(NODES));
                                    times++;
                                } while (!done.get());
                                return times;
                            },
                            walkers))
                    .toList();
            leader.kill9();
            for (LaunchedServer host : servers) {
                await().atMost(LaunchedServer.LONGEST).until(() -> {
                    Map<String, String> cluster = Agent.of(host).walk(".1.1");
                    return cluster.get(QUORUM).equals("1")
                            && !Agent.text(cluster, LEADER).equals(leader.name());
                });
            }
            done.set(true);
            for (CompletableFuture<Integer> each : walks) {
                assertTrue(each.get() > 0);
            }
        } finally {
            done.set(true);
            walkers.shutdownNow();
        }
    }

    private static void awaitQuorum(LaunchedServer host) {
        await().atMost(LaunchedServer.LONGEST).until(() -> {
            Map<String, String> cluster = Agent.of(host).walk(".1.1");
            return cluster.get(QUORUM).equals("1") && cluster.get(".1.1.12.0").equals("1");
        });
    }

    private static void assertComplete(Map<String, String> walk) {
        List<int[]> oids = walk.keySet().stream()
                .map(oid -> Stream.of(oid.substring(1).split("\\.", -1))
                        .mapToInt(Integer::parseInt)
                        .toArray())
                .toList();
        assertEquals(
                oids.stream().sorted(Arrays::compare).map(Arrays::toString).toList(),
                oids.stream().map(Arrays::toString).toList());
        for (String column : REQUIRED) {
            assertEquals(
                    ROWS + 3L,
                    walk.keySet().stream()
                            .filter(oid -> oid.startsWith(NODES + "." + column + "."))
                            .count(),
                    column);
        }
    }

    /**
     * Asserts that stable columns are equal, and that growing ones do not exceed what the status shows afterwards. The agent shows the
     * snapshot that was published last, while {@code awa status} requests a new one.
     */
    private static void assertSame(LaunchedServer host) {
        await(host.name() + " does not change during the comparison")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> {
                    Map<String, Map<String, String>> before = nodes(host.status());
                    Map<String, Map<String, String>> shown = nodes(Agent.of(host));
                    Map<String, Map<String, String>> after = nodes(host.status());
                    if (!stableColumns(before).equals(stableColumns(after))) {
                        return false;
                    }
                    assertEquals(stableColumns(before), stableColumns(shown), host.name());
                    shown.forEach((name, row) -> {
                        assertEquals(after.get(name).keySet(), row.keySet(), name);
                        for (String column : GROWING) {
                            if (row.containsKey(column)) {
                                long later = Long.parseLong(after.get(name).get(column));
                                assertTrue(
                                        Long.parseLong(row.get(column)) <= later,
                                        () -> name + ", " + column + ": " + row.get(column) + ", but later " + later);
                            }
                        }
                    });
                    return true;
                });
    }

    private static Map<String, Map<String, String>> stableColumns(Map<String, Map<String, String>> nodes) {
        return nodes.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        node -> node.getValue().entrySet().stream()
                                .filter(each -> STABLE.contains(each.getKey()))
                                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
    }

    /** The rows by node name, each with its values by column. */
    private static Map<String, Map<String, String>> nodes(Agent agent) {
        Map<String, Map<String, String>> byIndex = new TreeMap<>();
        agent.walk(NODES).forEach((oid, value) -> {
            String[] parts = oid.substring(NODES.length() + 1).split("\\.", -1);
            String shown = switch (parts[0]) {
                case "2", "3", "13", "15" -> Agent.text(value);
                case "5" -> STATES.get(Integer.parseInt(value));
                case "6" -> ROLES.get(Integer.parseInt(value));
                case "10", "11", "14" -> tenths(Agent.time(value));
                default -> value;
            };
            byIndex.computeIfAbsent(parts[1], index -> new TreeMap<>()).put(parts[0], shown);
        });
        return byIndex.values().stream().collect(Collectors.toMap(row -> row.get("2"), row -> row));
    }

    private static Map<String, Map<String, String>> nodes(JsonObject status) {
        Map<String, Map<String, String>> nodes = new TreeMap<>();
        for (JsonObject node : status.getJsonArray("nodes").getValuesAs(JsonObject.class)) {
            Map<String, String> row = new TreeMap<>();
            put(row, "2", node.get("name"));
            put(row, "3", node.get("host"));
            put(row, "4", node.get("port"));
            put(row, "5", node.get("status"));
            put(row, "6", node.get("role"));
            put(row, "7", node.get("version"));
            put(row, "8", node.get("lag"));
            if (node.get("latencyMillis") instanceof JsonNumber millis) {
                row.put("9", Long.toString(Math.round(millis.doubleValue() * 1000)));
            }
            put(row, "10", node.get("lastSeen"));
            put(row, "11", node.get("since"));
            put(row, "12", node.get("uptimeSeconds"));
            put(row, "13", node.get("reason"));
            put(row, "15", node.get("java"));
            put(row, "18", node.get("health"));
            row.put(
                    "19",
                    node.getJsonArray("failingChecks")
                            .getValuesAs(JsonString::getString)
                            .toString());
            put(row, "20", node.get("release"));
            if (node.containsKey("ready") && !node.isNull("ready")) {
                row.put("21", node.get("ready").toString());
            }
            if (node.get("maintenance") instanceof JsonObject window) {
                put(row, "14", window.get("until"));
            }
            List.of("10", "11", "14")
                    .forEach(time -> row.computeIfPresent(time, (key, text) -> tenths(Instant.parse(text))));
            nodes.put(node.getString("name"), row);
        }
        return nodes;
    }

    private static void put(Map<String, String> row, String column, JsonValue value) {
        if (value instanceof JsonString text) {
            row.put(column, text.getString());
        } else if (value instanceof JsonNumber number) {
            row.put(column, number.toString());
        }
    }

    /** Returns tenths of a second since 1970, which is the precision of times in SNMP. */
    private static String tenths(Instant time) {
        return Long.toString(time.toEpochMilli() / 100);
    }

    private LaunchedServer.Result check(String... options) {
        List<String> words = new ArrayList<>(List.of(CHECK.toString(), "-H"));
        words.add(
                cluster.servers().stream().map(host -> Agent.of(host).address()).collect(Collectors.joining(",")));
        words.addAll(List.of("-C", "look", "-t", "2"));
        words.addAll(List.of(options));
        return Launcher.run(cluster.server(2).directory(), words);
    }

    private List<LaunchedServer> survivors() {
        return List.of(cluster.server(1), cluster.server(2));
    }

    private void awa(int code, String... words) {
        LaunchedServer.Result result = cluster.server(1).awa(words);
        assertEquals(code, result.code(), result::toString);
    }
}
