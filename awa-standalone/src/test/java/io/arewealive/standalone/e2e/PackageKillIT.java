package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a failover package on three real servers, with the control script of lite-raft. Only the directory of its marker file differs. */
@Tag("R14")
class PackageKillIT {

    /** All servers run on one machine, so the name of the marker file contains the name of the node. */
    private static final String TEMPLATE = """
            #!/bin/sh
            case $1 in
             start)
               touch DIRECTORY/$(basename $0).started.$AWA_NODE
             ;;
             stop)
               rm DIRECTORY/$(basename $0).started.$AWA_NODE
             ;;
             status)
               test -f DIRECTORY/$(basename $0).started.$AWA_NODE
             ;;
            esac
            """;

    private static final String DISK = """
            #!/bin/sh
            m=MOUNTED
            case $1 in
             start) [ ! -e $m ] || { touch $m.twice; exit 1; }; echo "$AWA_NODE" >$m ;;
             stop) [ ! -e $m ] || { [ -e $m.free ] && rm $m; } ;;
             status) [ "$(cat $m 2>/dev/null)" = "$AWA_NODE" ] ;;
             echo) [ "$2" != stop_timeout ] || echo 1 ;;
            esac
            """;

    private static final String LATE = """
            #!/bin/sh
            pid=HOME/late.$AWA_NODE
            case $1 in
             start) sh -c 'trap "sleep 1.5; exit" TERM; while :; do sleep 0.1; done' >/dev/null 2>&1 & echo $! >$pid ;;
             stop) kill $(cat $pid) ;;
             status) kill -0 $(cat $pid) 2>/dev/null || exit 1 ;;
            esac
            """;

    @TempDir
    private static Path home;

    private static LaunchedCluster servers;

    @BeforeAll
    static void start() throws IOException {
        Path scripts = Files.createDirectories(home.resolve("packages"));
        Path script = Files.writeString(scripts.resolve("web"), TEMPLATE.replace("DIRECTORY", home.toString()));
        assertTrue(script.toFile().setExecutable(true));
        servers = LaunchedCluster.of(home, 3, host -> configurePackages(host, scripts));
        assertEquals(
                0, servers.server(1).awa("package", "init", script.toString()).code());
    }

    @AfterAll
    static void end() {
        servers.close();
    }

    @BeforeEach
    void restore() {
        servers.restore();
    }

    @Test
    @Tag("R16")
    @Tag("R19")
    void stopsPackageAndFailsOverWhenServerIsKilled() throws Exception {
        String node = awaitRunning(servers.server(1), "");
        assertEquals(List.of("web.started." + node), markers());

        int before = packageEvents(servers.server(1)).size();
        server(node).kill9();

        LaunchedServer survivor = servers.servers().stream()
                .filter(host -> !host.name().equals(node))
                .findFirst()
                .orElseThrow();
        String next = awaitRunning(survivor, node);
        assertEquals(
                List.of("web.started." + next), markers(), "the package was stopped on the host of the killed server");
        assertTrue(survivor.awa("package", "explain", "web").out().contains(node + " held it: its process ended"));

        assertEquals(0, survivor.awa("package", "stop", "web").code());
        await().atMost(LaunchedServer.LONGEST).until(() -> markers().isEmpty());
        assertEachStepReportedOnce(survivor, before, node, next);
        assertEquals(0, survivor.awa("package", "run", "web").code());
    }

    @Test
    @Tag("R15")
    void movesPackageBeforeServerShutdownEnds() throws Exception {
        String node = awaitRunning(servers.server(1), "");

        assertEquals(0, server(node).stop());

        List<String> remaining = markers();
        assertEquals(1, remaining.size(), remaining::toString);
        assertNotEquals("web.started." + node, remaining.get(0));
        assertTrue(server(node).log().contains("hands over web first"), server(node)::log);
    }

    /** The stop command forgets the process, so only its mark lets the third server process end it. */
    @Test
    @Tag("R16")
    @Tag("long")
    void keepsPackageRunningWhileItsServerRestarts() throws Exception {
        Path file = Files.writeString(home.resolve("packages/kept.properties"), """
                start = tail -f /dev/null >/dev/null 2>&1 & echo $! >HOME/kept.$AWA_NODE
                stop = rm -f HOME/kept.$AWA_NODE
                status = test -e HOME/kept.$AWA_NODE
                """.replace("HOME", home.toString()));
        assertEquals(
                0, servers.server(1).awa("package", "init", file.toString()).code());
        LaunchedServer holder = server(awaitRunning(servers.server(1), "kept", ""));
        Path program = Path.of(
                "/proc", Files.readString(home.resolve("kept." + holder.name())).strip(), "exe");
        assertEquals(
                0, holder.awa("maintenance", "on", "kept", "--keep-running").code());

        for (int round = 0; round < 2; round++) {
            assertEquals(0, holder.stop());
            servers.restore();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> !holder.awa("package", "explain", "kept").out().contains("has not adopted"));
            assertTrue(Files.exists(program), holder::log);
        }

        assertEquals(0, holder.awa("package", "delete", "kept").code());
        assertFalse(Files.exists(program));
    }

    /** Models a mounted disk that is still in use: there is no process to kill. */
    @Test
    @Tag("R16")
    @Tag("long")
    void blocksFailoverWhilePackageCannotBeStopped() throws Exception {
        Path mounted = home.resolve("mounted");
        Path script = Files.writeString(home.resolve("packages/disk"), DISK.replace("MOUNTED", mounted.toString()));
        assertTrue(script.toFile().setExecutable(true));
        assertEquals(
                0, servers.server(1).awa("package", "init", script.toString()).code());
        await().atMost(LaunchedServer.LONGEST).until(() -> Files.exists(mounted));
        LaunchedServer holder = server(Files.readString(mounted).strip());
        LaunchedServer other = servers.servers().stream()
                .filter(host -> host != holder)
                .findFirst()
                .orElseThrow();
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> other.awa("package", "status", "disk").out().contains(" running "));
        String lastState =
                other.awa("kv", "get", "awa/package/disk/state").out().strip();

        holder.kill9();

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> other.awa("package", "status", "disk").out().contains(" blocked "));
        assertEquals(
                0,
                other.awa("kv", "set", "--force", "awa/package/disk/state", lastState)
                        .code(),
                "the last report of the lost node may arrive late");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> other.awa("package", "status", "disk").out().contains(" blocked "));
        await().during(Duration.ofSeconds(8)) // longer than its lease and its stop timeout
                .atMost(LaunchedServer.LONGEST)
                .until(() -> !Files.exists(home.resolve("mounted.twice")));

        LaunchedServer.Result deleted = other.awa("package", "delete", "disk", "--timeout", "1");
        assertEquals(1, deleted.code());
        assertTrue(deleted.err().contains("has not stopped yet on " + holder.name()), deleted::toString);
        assertEquals(0, other.awa("package", "run", "disk").code());

        Files.writeString(home.resolve("mounted.free"), "");
        await("the package starts after an operator fixed the cause, although its server is down")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> other.awa("package", "status", "disk").out().contains(" running "));
        assertFalse(Files.exists(home.resolve("mounted.twice")));
        assertEquals(0, other.awa("package", "delete", "disk").code());
    }

    /** Like most daemons, the program exits some time after its stop script signalled it. */
    @Test
    @Tag("R16")
    @Tag("long")
    void movesSlowlyStoppingPackageWithoutAlert() throws Exception {
        Path script = Files.writeString(home.resolve("packages/late"), LATE.replace("HOME", home.toString()));
        assertTrue(script.toFile().setExecutable(true));
        LaunchedServer server = servers.server(1);
        assertEquals(0, server.awa("package", "init", script.toString()).code());
        String node = awaitRunning(server, "late", "");
        String other = node.equals("db-2") ? "db-3" : "db-2";

        assertEquals(0, server.awa("package", "move", "late", other).code());

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awaitRunning(server, "late", node).equals(other));
        assertFalse(server.awa("events").out().contains("late is blocked"));
        assertEquals(0, server.awa("package", "delete", "late").code());
    }

    @Test
    @Tag("R20")
    void reportsMaintenanceAndStopsDeletedPackage() {
        LaunchedServer server = servers.server(1);
        awaitRunning(server, "");
        assertEquals(
                0,
                server.awa("maintenance", "on", "web", "--reason", "new disk").code());
        assertTrue(server.awa("package", "explain", "web").out().contains("in maintenance until "));
        assertEquals(0, server.awa("maintenance", "off", "package.web").code());
        assertFalse(server.awa("package", "explain", "web").out().contains("in maintenance"));

        LaunchedServer.Result deleted = server.awa("package", "delete", "web", "--timeout", "60");
        assertEquals(0, deleted.code(), deleted::toString);

        await().atMost(LaunchedServer.LONGEST).until(() -> markers().isEmpty());
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> server.awa("kv", "list", "awa/package").out().isBlank());
        assertEquals(
                0,
                server.awa("package", "init", home.resolve("packages/web").toString())
                        .code());
    }

    @Test
    @Tag("R20")
    void rejectsForcedMoveFromOnlineNode() {
        String node = awaitRunning(servers.server(1), "");

        LaunchedServer.Result refused =
                servers.server(1).awa("package", "move", "web", node.equals("db-1") ? "db-2" : "db-1", "--force");

        assertEquals(1, refused.code());
        assertTrue(refused.err().contains(node + " holds the package and is online"), refused::toString);
    }

    @Test
    @Tag("R20")
    void rejectsContradictoryPlacement() {
        LaunchedServer.Result refused =
                servers.server(1).awa("package", "address", "vip", "10.0.0.50", "--together", "web", "--apart", "web");

        assertEquals(1, refused.code());
        assertTrue(refused.err().contains("vip and web would have to run both together and apart"), refused::toString);
        assertFalse(servers.server(1).awa("package", "status").out().contains("vip"));
    }

    private static LaunchedServer server(String name) {
        return servers.servers().stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Asserts that each step was reported as one event, and that the history contains the gap in which no node ran the package. */
    private static void assertEachStepReportedOnce(LaunchedServer server, int before, String node, String next) {
        List<String> steps = List.of(
                "web is being started on " + next,
                "web runs on " + next + ", after " + node,
                "web is being stopped on " + next,
                "web is stopped on " + next);
        await().atMost(LaunchedServer.LONGEST).until(() -> packageEvents(server).size() >= before + steps.size());
        List<String> events = packageEvents(server);
        assertEquals(steps, events.subList(before, events.size()));
        String history = server.awa("history", "web").out();
        assertTrue(
                Pattern.compile("(?s)web +" + node + " .*web +\\(down\\) .*" + node + ".*web +" + next
                                + " .*web +\\(stopped\\) .* now ")
                        .matcher(history)
                        .find(),
                history);
    }

    private static List<String> packageEvents(LaunchedServer server) {
        return server.awa("events")
                .out()
                .lines()
                .filter(line -> line.contains(" awa.package "))
                .map(line -> line.replaceAll(".* awa.package web: ", ""))
                .toList();
    }

    private static void configurePackages(LaunchedServer host, Path scripts) {
        try {
            Files.createDirectories(host.directory());
            Files.writeString(
                    host.withoutDatabase().directory().resolve("awa.properties"), "awa.packages=" + scripts + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> markers() throws IOException {
        try (var files = Files.list(home)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains(".started."))
                    .toList();
        }
    }

    /** Waits until a node other than {@code previous} runs the package, and returns its name. */
    private static String awaitRunning(LaunchedServer server, String previous) {
        return awaitRunning(server, "web", previous);
    }

    private static String awaitRunning(LaunchedServer server, String name, String previous) {
        return await("the package runs")
                .atMost(LaunchedServer.LONGEST)
                .until(
                        () -> server.status().getJsonArray("packages").getValuesAs(JsonObject.class).stream()
                                .filter(each -> each.getString("name").equals(name)
                                        && each.getString("state").equals("running"))
                                .map(each -> each.getString("node"))
                                .findFirst()
                                .orElse(""),
                        node -> !node.isEmpty() && !node.equals(previous));
    }
}
