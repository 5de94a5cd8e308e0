package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real servers, on which a package or a hook meets two faults at once. Each package starts on db-3, and db-1 is the operator's. */
@Tag("R16")
class SecondFaultIT {
    private static final String PREFERENCE = "preferred_owner=db-3";

    /** The hook is on db-3 alone. Its start does not return while a flag exists. */
    private static final String HOOK = """
            awa.hooks.proxy.kind=script
            awa.hooks.proxy.leadership=proxy
            awa.hooks.proxy.timeout=2m
            awa.hooks.proxy.start=echo start >>hook; while [ -e start-waits ]; do sleep 0.05; done
            awa.hooks.proxy.stop=echo stop >>hook; [ ! -e stop-fails ]
            """;

    @TempDir
    private static Path home;

    private static LaunchedCluster servers;
    private static LaunchedServer operator;
    private static LaunchedServer holder;

    private final List<MarkerPackage> packages = new ArrayList<>();
    private List<Long> suspended = List.of();

    @BeforeAll
    static void start() {
        servers = LaunchedCluster.of(
                home, 3, node -> MarkerPackage.configure(node, home, node.name().equals("db-3") ? HOOK : ""));
        operator = servers.server(1);
        holder = servers.server(3);
    }

    @AfterAll
    static void end() {
        servers.close();
    }

    @BeforeEach
    void restore() {
        servers.restore();
    }

    @AfterEach
    void deletePackages() throws Exception {
        signalSuspended("CONT");
        Files.deleteIfExists(holder.directory().resolve("start-waits"));
        Files.deleteIfExists(holder.directory().resolve("stop-fails"));
        for (MarkerPackage each : packages) {
            each.clear("stop-fails");
            each.clear("stop-waits");
            awa("package", "delete", each.name(), "--force");
        }
    }

    @Test
    void failedFenceBlocksPackageUntilAFenceSucceeds() throws Exception {
        MarkerPackage disk = running("unfenced", "stop_timeout=1", "restarts=1");
        disk.set("fence-fails");

        suspendHost();
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> disk.calls("fence db-3 .*").size() > 1
                        || disk.calls("start .*").size() > 1);

        assertEquals(List.of("start db-3"), disk.calls("start .*"));
        assertEquals(Set.of("fence db-3 by db-1", "fence db-3 by db-2"), Set.copyOf(disk.calls("fence .*")));
        assertEquals("blocked on db-3", disk.state(operator));
        assertEquals(1, events("critical.*unfenced is blocked on db-3: its node could not be fenced"));
        disk.clear("fence-fails");
        disk.awaitState(operator, "running on db-[12]");
        assertEquals(List.of(), disk.calls("twice"));
    }

    @Test
    @Tag("long")
    void rebootDuringMaintenanceCausesNoFence() throws Exception {
        MarkerPackage disk = running("rebooted", "stop_timeout=1");
        awa("maintenance", "on", "rebooted");
        await().atMost(LaunchedServer.LONGEST)
                .until(() ->
                        operator.awa("package", "explain", "rebooted").out().contains("candidates  db-3\n"));

        powerOff(disk);
        disk.awaitState(operator, "waiting .*");
        servers.restore();
        awa("maintenance", "off", "rebooted");

        disk.awaitState(operator, "running .*");
        assertEquals(List.of(), disk.calls("fence .*|twice"));
    }

    @Test
    void programThatAlreadyRunsIsStoppedBeforeTheFirstStart() throws Exception {
        var disk = new MarkerPackage(home, "found");
        disk.set("on.db-2");
        disk.set("next-stop-waits");

        define(disk, "stop_timeout=100");
        disk.awaitState(operator, "(starting|running) on db-3");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> events("warning.*found is not stopped on db-2") == 1 || disk.has("on.db-3"));
        disk.clear("next-stop-waits");
        disk.clear("stop-waits");

        disk.awaitState(operator, "running on db-3");
        assertEquals(List.of("stopped db-2", "start db-3"), disk.calls("stopped .*|start .*|twice"));
    }

    @Test
    @Tag("long")
    void programStartedDuringMaintenanceIsStoppedBeforeTheRestart() throws Exception {
        MarkerPackage disk = running("manual", "status_interval=1", "restarts=1");
        awa("maintenance", "on", "manual");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> operator.awa("package", "explain", "manual").out().contains("candidates  db-3\n"));
        disk.clear("on.db-3");
        disk.set("on.db-2");

        awa("maintenance", "off", "manual");

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> disk.calls("start .*").size() == 2);
        assertEquals(List.of("stopped db-2"), disk.calls("stopped db-2|twice"));
    }

    @Test
    @Tag("long")
    void packageOnTwoNodesIsCriticalUntilItIsStopped() throws Exception {
        MarkerPackage disk = running("double", "stop_timeout=1");
        disk.set("fence-is-ignored");
        disk.set("stop-fails");
        suspendHost();
        disk.awaitState(operator, "running on db-[12]");

        signalSuspended("CONT");

        disk.awaitState(operator, "degraded on db-[12]");
        LaunchedServer.Result status = operator.awa("status");
        assertNotEquals(0, status.code());
        assertTrue(status.out().contains("and may also run on db-3"), status::toString);
        assertEquals(1, events("critical.*double runs on db-[12], and may also run on db-3"));
        disk.clear("stop-fails");
        disk.awaitState(operator, "running on db-[12]");
        assertTrue(operator.awa("status").out().contains("it may have run on db-3 and on another node"));
    }

    @Test
    @Tag("long")
    void frozenPackageOfReplacedNodeIsBlockedUntilAForcedMove() throws Exception {
        MarkerPackage disk = running("frozen", "quorum_loss=freeze");
        powerOff(disk);
        disk.awaitState(operator, "blocked on db-3");

        await().atMost(LaunchedServer.LONGEST)
                .until(() -> operator.awa("node", "delete", "db-3").code() == 0);
        Files.move(holder.data(), holder.directory().resolve("lost"));
        holder.start("--join", operator.address());
        servers.awaitAllOnline();

        assertEquals("blocked on db-3", disk.state(operator));
        assertEquals(1, operator.awa("package", "move", "frozen", "db-2").code());
        awa("package", "move", "frozen", "db-2", "--force");
        assertEquals(List.of("start db-3", "start db-2"), disk.calls("start .*|fence .*"));
    }

    @Test
    @Tag("long")
    void supervisorStopsInOrderAndRestartedServerWaitsForIt() throws Exception {
        MarkerPackage files = running("files", "before=database", "together=database", "stop_timeout=100");
        new MarkerPackage(home, "database").set("needs-files"); // its status fails on the standbys
        MarkerPackage database = running("database", "stop_timeout=100");
        database.set("next-stop-waits");

        holder.kill9();
        await().atMost(LaunchedServer.LONGEST).until(() -> database.has("stop-waits"));
        servers.restore();

        assertEquals(List.of("start db-3"), files.calls(".*"));
        assertEquals(List.of("start db-3", "stopping db-3"), database.calls(".*"));
        database.clear("stop-waits");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> database.calls("start .*").size() == 2);
        assertEquals(List.of("stopped db-3"), files.calls("stopped .*|twice|fence .*"));
        assertEquals(List.of("stopped db-3"), database.calls("stopped .*|twice|fence .*"));
        assertEquals(0, events("(warning|critical).* (files|database) "));
    }

    @Test
    void deleteWaitsForAStopThatOutlastsTheTimeoutOfARequest() throws Exception {
        MarkerPackage disk = running("slow", "stop_timeout=100");
        disk.set("next-stop-waits");

        var deleted = CompletableFuture.supplyAsync(() -> operator.awa("package", "delete", "slow"));
        await().atMost(LaunchedServer.LONGEST).during(Duration.ofSeconds(7)).until(() -> disk.has("stop-waits"));
        disk.clear("stop-waits");

        LaunchedServer.Result result = deleted.get(1, TimeUnit.MINUTES);
        assertEquals(0, result.code(), result::toString);
        packages.remove(disk);
        assertEquals(List.of("stopped db-3"), disk.calls("stopped .*"));
    }

    @Test
    @Tag("C6")
    void hookIsStoppedAfterAPauseDuringItsStart() throws Exception {
        Path calls = holder.directory().resolve("hook");
        await().atMost(LaunchedServer.LONGEST)
                .ignoreExceptions()
                .until(() -> Files.readString(calls).endsWith("start\n"));
        Files.writeString(holder.directory().resolve("start-waits"), "");
        Files.writeString(calls, "");
        pauseUntilLeaseEnds();
        await().atMost(LaunchedServer.LONGEST).untilAsserted(() -> assertEquals("stop\nstart\n", hookCalls(calls)));

        pauseUntilLeaseEnds();

        await().atMost(LaunchedServer.LONGEST)
                .untilAsserted(() -> assertEquals("stop\nstart\nstop\nstart\n", hookCalls(calls)));
        Files.writeString(holder.directory().resolve("stop-fails"), "");
        holder.stop();
        assertEquals("stop\nstart\n".repeat(2) + "stop\n", hookCalls(calls));
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> events("critical.*driver proxy on db-3: it could not be stopped") == 1);
    }

    /** Counts consecutive stops once, because both the stop supervisor and the server may run the command. */
    private static String hookCalls(Path file) throws IOException {
        return Files.readString(file).replaceAll("(stop\n)+", "stop\n");
    }

    private static void pauseUntilLeaseEnds() throws Exception {
        holder.signal("STOP");
        try {
            await().atMost(LaunchedServer.LONGEST).until(() -> {
                LaunchedServer.Result holders = operator.awa("kv", "list", "awa/leadership");
                return holders.code() == 0 && !holders.out().contains("proxy");
            });
        } finally {
            holder.signal("CONT");
        }
    }

    private MarkerPackage running(String name, String... variables) throws IOException {
        var created = new MarkerPackage(home, name);
        define(created, variables);
        created.awaitState(operator, "running on db-3");
        return created;
    }

    private void define(MarkerPackage created, String... variables) throws IOException {
        awa(
                "package",
                "init",
                created.write(Stream.concat(Stream.of(PREFERENCE), Stream.of(variables))
                        .toArray(String[]::new)));
        packages.add(created);
    }

    /** Suspends the server with its stop supervisors and its guard, like a paused virtual machine. */
    private void suspendHost() throws Exception {
        holder.signal("STOP");
        ProcessHandle server = ProcessHandle.of(holder.pid()).orElseThrow();
        suspended = Stream.concat(server.descendants(), Stream.of(server))
                .map(ProcessHandle::pid)
                .toList();
        signalSuspended("STOP");
    }

    private void powerOff(MarkerPackage disk) throws Exception {
        suspendHost();
        signalSuspended("KILL");
        holder.awaitEnd(LaunchedServer.LONGEST);
        disk.clear("on.db-3");
    }

    private void signalSuspended(String signal) {
        suspended.forEach(pid -> Processes.signal(pid, signal));
        suspended = signal.equals("STOP") ? suspended : List.of();
    }

    private static long events(String regex) {
        return operator.awa("events")
                .out()
                .lines()
                .filter(Pattern.compile("(?i)" + regex).asPredicate())
                .count();
    }

    private static void awa(String... arguments) {
        LaunchedServer.Result result = operator.awa(arguments);
        assertEquals(0, result.code(), result::toString);
    }
}
