package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpServer;
import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.InstanceStatus;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services and checks that fail only now and then, or that cannot be probed. */
@EnabledOnOs(OS.LINUX)
class UnsteadyServicesIT {
    @TempDir
    Path directory;

    private TestCluster cluster() {
        return new TestCluster(directory, Transport.TCP).with("awa.exec.mode", "shell");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void oneFailedProbeOfAScheduledCheckCausesNoRepair(int unknownBefore) {
        Path seen = directory.resolve("seen");
        Path repaired = directory.resolve("repaired");
        try (var cluster = cluster().startAll(Ports.free(), "a")) {
            Awa a = cluster.node("a");

            schedule(
                    a,
                    "for n in $(seq %d); do mkdir %s$n && exit 3; done; ! mkdir %2$s".formatted(unknownBefore, seen),
                    "touch " + repaired);

            awaiting()
                    .until(() -> a.status().sections().of(Section.CHECKS).stream()
                            .anyMatch(check -> check.code() == StateCode.RUNNING));
            assertFalse(Files.exists(repaired));
        }
    }

    @Test
    void checkThatNeedsItsRepairAgainAndAgainIsAWarning() {
        Path daemon = directory.resolve("daemon");
        try (var cluster = cluster().startAll(Ports.free(), "a")) {
            schedule(cluster.node("a"), "rm " + daemon, "touch " + daemon);

            awaitProblem(cluster.node("a"), "WARNING check-failed .*repaired . times.*");
        }
    }

    @Test
    void flappingServiceIsAWarningWhileItRuns() {
        var probes = new AtomicInteger();
        try (var cluster = cluster().startAll(Ports.free(), "a")) {
            Awa a = cluster.node("a");
            var service = a.monitoring()
                    .addService(
                            Service.named("web").withInterval(Duration.ofSeconds(1), Duration.ofMinutes(1), 0),
                            (now, timeout) -> probes.incrementAndGet() % 2 == 0
                                    ? Finding.RUNNING
                                    : Finding.of(StateCode.WRONG_ANSWER, "down"));

            awaitProblem(a, "WARNING service-flapping .*");

            service.close();
            awaiting()
                    .until(() -> a.status().problems().stream()
                            .noneMatch(each -> each.code() == ProblemCode.SERVICE_FLAPPING));
        }
    }

    @Test
    void machineWhoseStatusCommandIsMissingIsUnknown() {
        try (var cluster = cluster()
                .with("awa.machines.vm.ip", "127.0.0.9")
                .with("awa.machines.vm.status", "no-such-program")
                .startAll(Ports.free(), "a")) {
            awaitProblem(cluster.node("a"), "WARNING machine-down unknown.*no-such-program.*");
        }
    }

    @Test
    void machineThatStopsByItselfIsAWarningUntilItsStopIsRequested(@TempDir Path files) throws IOException {
        Path runs = Files.createFile(files.resolve("runs"));
        TestCluster machines = cluster().with("awa.heartbeat.may-stop", "other, nightly");
        for (String name : List.of("nightly", "off", "vm")) {
            machines.with("awa.machines." + name + ".ip", "127.0.0.9")
                    .with("awa.machines." + name + ".probe", "command")
                    .with("awa.machines." + name + ".command", "true")
                    .with("awa.machines." + name + ".interval", "1s")
                    .with("awa.machines." + name + ".retries", "0")
                    .with("awa.machines." + name + ".stop", "true")
                    .with("awa.machines." + name + ".status", name.equals("off") ? "false" : "test -e " + runs);
        }
        try (var cluster = machines.startAll(Ports.free(), "a")) {
            Awa awa = cluster.node("a");
            awaitMachines(awa, StateCode.RUNNING, StateCode.STOPPED, StateCode.RUNNING);

            Files.delete(runs);

            awaitMachines(awa, StateCode.STOPPED, StateCode.STOPPED, StateCode.STOPPED);
            assertEquals(List.of("instance vm"), subjectsOfMachineDown(awa));
            awa.command("{\"level\":\"instances\",\"command\":{\"action\":\"stop\",\"group\":\"vm\"}}");
            awaiting()
                    .until(() -> awa.status().sections().of(Section.ACTIONS).isEmpty()
                            && subjectsOfMachineDown(awa).isEmpty());
        }
    }

    private static void awaitMachines(Awa awa, StateCode... states) {
        awaiting()
                .until(() -> awa.status().sections().of(Section.INSTANCES).stream()
                        .map(InstanceStatus::code)
                        .toList()
                        .equals(List.of(states)));
    }

    private static List<String> subjectsOfMachineDown(Awa awa) {
        return awa.status().problems().stream()
                .filter(each -> each.code() == ProblemCode.MACHINE_DOWN)
                .map(Problem::subject)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"A, false, wrong answer", "db.test, true, unknown"})
    void maintenanceCoversAServiceThatNamesTheNodeOrDependsOnItsProbes(String host, boolean stops, String state) {
        try (var cluster = cluster()) {
            int port = Ports.free();
            Awa viewer = cluster.start("b", port, true, 0);
            Awa a = cluster.start("a", Ports.free(), false, port);
            cluster.awaitConverged("a", "b");
            a.monitoring()
                    .addService(
                            Service.named("web").withHost(host),
                            (now, timeout) -> Finding.of(StateCode.WRONG_ANSWER, "down"));
            awaitProblem(viewer, "CRITICAL service-down .*");

            a.maintenance()
                    .begin(
                            a.maintenance().newCommandId(),
                            Optional.of(a.id()),
                            Duration.ofHours(1),
                            "",
                            Duration.ofMinutes(1))
                    .orElseThrow();
            if (stops) {
                a.close();
            }

            awaitProblem(viewer, "INFO service-down " + state + ".*a is in maintenance.*");
        }
    }

    @Test
    void refusedLoginIsAFailureButCausesNoRepair() throws SQLException {
        String url = "jdbc:hsqldb:mem:login;shutdown=true";
        try (var owner = DriverManager.getConnection(url, "monitor", "new")) {
            assertFailsWithoutRepair("type:'jdbc',user:'monitor',password:'old',url:'" + url + "'");
            assertFalse(owner.isClosed());
        }
    }

    @Test
    void redisThatLoadsItsDataIsAFailureButCausesNoRepair() throws IOException {
        try (var redis = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            new Thread(new FutureTask<>(() -> {
                        while (true) {
                            try (Socket client = redis.accept()) {
                                client.getOutputStream()
                                        .write("-LOADING Redis is loading the dataset in memory\r\n".getBytes(UTF_8));
                                client.getInputStream().readAllBytes();
                            }
                        }
                    }))
                    .start();
            assertFailsWithoutRepair("type:'redis',port:" + redis.getLocalPort());
        }
    }

    @Test
    void failedStopOfAServerThatAnswersWithAnErrorIsAFailure() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try (var cluster = cluster()
                .with("awa.services.web.probe", "http")
                .with(
                        "awa.services.web.url",
                        "http://127.0.0.1:" + server.getAddress().getPort() + "/")
                .with("awa.services.web.stop", "false")
                .startAll(Ports.free(), "a")) {
            awaitProblem(cluster.node("a"), "CRITICAL service-down .*404.*");
            cluster.node("a").command("{level:'services',command:{action:'stop',group:'web',type:'all'}}");
            awaitProblem(cluster.node("a"), ".* action-failed .*");
        } finally {
            server.stop(0);
        }
    }

    private void assertFailsWithoutRepair(String fields) {
        Path repaired = directory.resolve("repaired");
        try (var cluster = cluster().startAll(Ports.free(), "a")) {
            schedule(cluster.node("a"), fields + ",action:'touch " + repaired + "'");
            awaitProblem(cluster.node("a"), ".* check-failed .*it needs no restart.*");
        }
        assertFalse(Files.exists(repaired));
    }

    private static void schedule(Awa node, String command, String action) {
        schedule(node, "type:'command',command:'" + command + "',action:'" + action + "'");
    }

    private static void schedule(Awa node, String fields) {
        node.command(
                "{level:'checks',command:{action:'schedule',interval:'1s',checks:{q:{cooldown:'1s'," + fields + "}}}}");
    }

    private static void awaitProblem(Awa node, String regex) {
        awaiting()
                .until(
                        () -> node.status().problems().stream()
                                .map(each -> each.severity() + " " + each.code().word() + " " + each.message())
                                .toList(),
                        problems -> problems.stream().anyMatch(each -> each.matches(regex)));
    }
}
