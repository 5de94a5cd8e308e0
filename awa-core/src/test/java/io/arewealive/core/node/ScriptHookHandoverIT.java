package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Hook;
import io.arewealive.failover.Takeover;
import io.arewealive.status.Problem;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The program of a script hook never runs on two nodes. Node a leads first, and b is its successor. The file
 * {@code NODE.runs} stands for the program, and a start creates the file {@code twice} if another node's program runs.
 */
@Tag("C6")
@EnabledOnOs(OS.LINUX)
class ScriptHookHandoverIT {
    private static final String RECORD = "awa/hook/master/proxy";
    private static final String START = """
            for each in *.runs; do [ ! -e "$each" ] || [ "$each" = "$AWA_NODE.runs" ] || touch twice; done
            echo $$ >"$AWA_NODE.starts"
            while [ -e "$AWA_NODE.start-waits" ]; do sleep 0.05; done
            touch "$AWA_NODE.runs"
            """;
    private static final String STOP = """
            touch "$AWA_NODE.stops"
            while [ -e "$AWA_NODE.stop-waits" ]; do sleep 0.05; done
            [ ! -e "$AWA_NODE.stop-fails" ] && rm -f "$AWA_NODE.$SUFFIX"
            """;

    @TempDir
    Path directory;

    private final int port = Ports.free();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** Runs node a until its input is closed. */
    public static final class Server {
        private Server() {}

        public static void main(String[] args) throws IOException {
            Path directory = Path.of(args[0]);
            Awa awa = withHook(node(directory, "a", Integer.parseInt(args[1])), directory, args[2])
                    .first()
                    .start();
            System.in.readAllBytes();
            awa.close();
        }
    }

    @AfterEach
    void neverRanTwice() throws Exception {
        for (String flag : List.of("a.stop-fails", "a.stop-waits", "a.start-waits")) {
            Files.deleteIfExists(directory.resolve(flag));
        }
        boolean ranTwice = has("twice");
        for (AutoCloseable each : started) {
            each.close();
        }
        awaiting().until(() -> ProcessHandle.allProcesses().noneMatch(this::isSupervisor));
        assertFalse(ranTwice, "the program ran on two nodes");
    }

    @Test
    void failedStopBlocksOnlyItsHookUntilARetrySucceeds() throws Exception {
        Awa a = first("2s");
        Awa b = successor("2s");
        create("a.stop-fails");

        a.failover().leadership("master").close();

        Problem problem = awaitBlocked(b);
        assertTrue(problem.message().contains("stopped on a"), problem::toString);
        assertTrue(problem.remedy().contains("awa kv unset --force " + RECORD), problem::toString);
        assertTrue(b.failover().isLeader("master"));
        assertTrue(b.status().sections().of(Section.DRIVERS).stream()
                .anyMatch(hook -> hook.name().equals("note") && hook.state() == DriverState.STARTED));
        Files.delete(directory.resolve("a.stop-fails"));
        awaitFile("b.runs");
        awaiting().until(() -> blocked(b).isEmpty());
    }

    @Test
    void shutdownAfterAFailedStopBlocksTheHookUntilTheSupervisorHasStoppedIt() throws Exception {
        Process a = server("2s");
        awaitFile("a.runs");
        Awa b = successor("2s");
        create("a.stop-fails");

        a.getOutputStream().close();
        a.waitFor();

        Problem problem = awaitBlocked(b);
        assertTrue(problem.message().contains("shut down after a failed stop"), problem::toString);
        Files.delete(directory.resolve("a.stop-fails"));
        awaitFile("b.runs");
    }

    @Test
    void operatorReleasesAHookWhoseStopExceedsItsTimeout() throws Exception {
        Awa a = first("2s");
        Awa b = successor("2s");
        create("a.stop-waits");
        a.failover().leadership("master").close();
        awaitBlocked(b);

        Files.delete(directory.resolve("a.runs"));
        awaiting().until(() -> b.keyValue().unset(RECORD).isDone());

        awaitFile("b.runs");
    }

    @Test
    void shutdownHandsOverWithoutWaitingForTheTimeout() {
        Awa a = first("1h");
        successor("1h");

        a.close();

        awaitFile("b.runs");
        assertFalse(Files.exists(directory.resolve("a/run/hook-proxy")));
    }

    @Test
    void killedServersProgramIsStoppedBeforeTheSuccessorStarts() throws Exception {
        Process a = server("1h");
        awaitFile("a.runs");
        Awa b = successor("1h");
        create("a.stop-waits");

        a.destroyForcibly();

        awaiting().until(() -> has("twice") || blocked(b).isPresent());
        Files.delete(directory.resolve("a.stop-waits"));
        awaitFile("b.runs");
        assertFalse(has("a.runs"));
    }

    @Test
    void offlineNodeCountsAsStoppedAfterLeaseAndTimeout() throws Exception {
        Process a = server("2s");
        awaitFile("a.runs");
        successor("2s");
        create("a.stop-fails");
        Files.delete(directory.resolve("a.runs"));
        long killedNanos = System.nanoTime();

        a.destroyForcibly();

        awaitFile("b.runs");
        assertTrue(Duration.ofNanos(System.nanoTime() - killedNanos).toSeconds() >= 4 + 2);
    }

    @Test
    void startOfASuspendedServerIsKilled() throws Exception {
        create("a.start-waits");
        Process a = server("1h");
        awaitFile("a.starts");
        successor("1h");
        String start = Files.readString(directory.resolve("a.starts")).strip();

        assertTrue(Processes.signal(a.pid(), "STOP"));

        awaitFile("b.runs");
        assertEquals(
                Optional.empty(),
                ProcessHandle.of(Long.parseLong(start))
                        .flatMap(each -> each.info().command()));
        a.destroyForcibly();
    }

    @Test
    void resumedServerStartsItsProgramAgain() throws Exception {
        Process a = server("1h");
        awaitFile("a.runs");
        assertTrue(Processes.signal(a.pid(), "STOP"));
        awaiting().until(() -> !has("a.runs"));

        assertTrue(Processes.signal(a.pid(), "CONT"));

        awaitFile("a.runs");
    }

    @Test
    void restartedSingleNodeWaitsOnlyForItsPreviousSupervisor() throws Exception {
        Process killed = server("1h");
        awaitFile("a.runs");
        create("a.stop-waits");
        Files.deleteIfExists(directory.resolve("a.stops"));
        killed.destroyForcibly().waitFor();
        awaitFile("a.stops");
        Files.delete(directory.resolve("a.starts"));

        Awa a = start(withHook(node(directory, "a", port), directory, "1h").first());

        awaiting()
                .until(() -> blocked(a)
                        .filter(problem -> problem.message().contains("stop supervisor"))
                        .isPresent());
        Files.delete(directory.resolve("a.stop-waits"));
        awaitFile("a.starts");
        awaitFile("a.runs");
    }

    @Test
    void killedSupervisorIsReplacedWithoutStoppingTheProgram() throws Exception {
        Awa a = first("1h");
        long token = a.failover().leadership("master").token().orElseThrow();
        ProcessHandle killed = ProcessHandle.allProcesses()
                .filter(this::isSupervisor)
                .findAny()
                .orElseThrow();

        killed.destroyForcibly();

        awaiting()
                .until(() -> ProcessHandle.allProcesses().anyMatch(each -> !each.equals(killed) && isSupervisor(each)));
        assertTrue(has("a.runs"));
        assertEquals(token, a.failover().leadership("master").token().orElseThrow());
    }

    @Test
    void hookStartsIfNoSupervisorCanBeStarted() throws Exception {
        Files.createDirectories(directory.resolve("a/run"));
        create("a/run/hook-proxy");

        first("1h");

        assertTrue(ProcessHandle.allProcesses().noneMatch(this::isSupervisor));
    }

    /** Like the script hooks of the previous release, a Java hook writes no record. */
    @Test
    void predecessorWithoutRecordDelaysNothing() {
        Awa a = start(node(directory, "a", port).first());
        a.failover().addHook("proxy", "master", new Hook() {
            @Override
            public void start(Takeover takeover) {}

            @Override
            public void stop(Takeover takeover) throws IOException {
                throw new IOException("it does not stop");
            }
        });
        awaiting().until(() -> a.failover().isLeader("master"));
        successor("1h");

        a.failover().leadership("master").close();

        awaitFile("b.runs");
    }

    private static AwaBuilder node(Path directory, String name, int port) {
        return Awa.builder()
                .cluster("hooks")
                .name(name)
                .host("127.0.0.1")
                .port(port)
                .set("awa.bind", "127.0.0.1")
                .set("awa.node.lifetime", "permanent")
                .set("awa.store", "none")
                .set("awa.lease", "4s")
                .set("awa.data", directory.resolve(name).toString());
    }

    private static AwaBuilder withHook(AwaBuilder node, Path directory, String timeout) {
        return node.set("awa.hooks.note.kind", "log")
                .set("awa.hooks.proxy.kind", "script")
                .set("awa.hooks.proxy.directory", directory.toString())
                .set("awa.hooks.proxy.environment", "SUFFIX=runs")
                .set("awa.hooks.proxy.timeout", timeout)
                .set("awa.hooks.proxy.start", START)
                .set("awa.hooks.proxy.stop", STOP);
    }

    private Awa start(AwaBuilder node) {
        Awa awa = node.start();
        started.push(awa);
        awaiting().until(() -> awa.awaitJoined(Duration.ZERO));
        return awa;
    }

    private Awa first(String timeout) {
        Awa a = start(withHook(node(directory, "a", port), directory, timeout).first());
        awaitFile("a.runs");
        return a;
    }

    private Process server(String timeout) throws IOException {
        Process process = new ProcessBuilder(LoopbackOnly.confine(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Server.class.getName(),
                        directory.toString(),
                        Integer.toString(port),
                        timeout)))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("a.log").toFile())
                .start();
        started.push(() -> process.destroyForcibly().waitFor());
        return process;
    }

    /** Starts b, and a third voter without hooks. */
    private Awa successor(String timeout) {
        String address = "127.0.0.1:" + port;
        Awa b = start(
                withHook(node(directory, "b", Ports.free()), directory, timeout).set("awa.join", address));
        awaiting()
                .until(() -> b.status().leaderships().stream()
                        .anyMatch(each -> each.candidates().contains("b")));
        Awa c = start(node(directory, "c", Ports.free()).set("awa.join", address));
        for (Awa awa : List.of(b, c)) {
            awaiting().until(() -> awa.log().status(), log -> log.voters().size() == 3 && !log.joint());
        }
        ApplicationFixture.write(b, "committed by the new voters");
        awaitFile("b.stops");
        return b;
    }

    private Problem awaitBlocked(Awa awa) {
        awaiting()
                .until(() -> has("twice")
                        || blocked(awa)
                                .filter(problem -> problem.severity() == Severity.CRITICAL)
                                .isPresent());
        assertFalse(has("b.starts"), "b has started");
        return blocked(awa).orElseThrow();
    }

    private static Optional<Problem> blocked(Awa awa) {
        return awa.status().problems().stream()
                .filter(problem -> problem.code().word().equals("hook-blocked"))
                .findAny();
    }

    private boolean isSupervisor(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .contains("\0" + directory + "/");
        } catch (IOException e) {
            return false;
        }
    }

    private void awaitFile(String name) {
        awaiting().until(() -> has(name));
    }

    private boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    private void create(String name) throws IOException {
        Files.writeString(directory.resolve(name), "");
    }
}
