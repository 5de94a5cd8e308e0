package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Postgres;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each type of probe with a target that responds correctly, one that responds incorrectly, and one that does not respond. */
@EnabledOnOs(OS.LINUX)
class ProbesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private HttpServer web;

    @BeforeEach
    void serve() throws IOException {
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", exchange -> {
            int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
            byte[] page = "orders: all is well".getBytes(UTF_8);
            exchange.sendResponseHeaders(status, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        web.createContext(
                "/events",
                exchange -> { // like server-sent events: the response stays open
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write("data: ready\n\n".getBytes(UTF_8));
                    exchange.getResponseBody().flush();
                });
        web.start();
    }

    @AfterEach
    void close() {
        web.stop(0);
    }

    @ParameterizedTest
    @CsvSource({
        "200, '', '', RUNNING",
        "302, '', '', RUNNING",
        "404, '', '', WRONG_ANSWER",
        "500, '', '', WRONG_ANSWER",
        "404, '401, 404', '', RUNNING",
        "200, 404, '', WRONG_ANSWER",
        "200, '', all is well, RUNNING",
        "500, 500, all is well, RUNNING",
        "200, '', out of order, WRONG_ANSWER"
    })
    void checksStatusAndTextOfPage(int answer, String status, String expect, StateCode code) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "probe", "http", "url", "http://127.0.0.1:" + web.getAddress().getPort() + "/" + answer));
        if (!status.isEmpty()) {
            settings.put("status", status);
        }
        if (!expect.isEmpty()) {
            settings.put("expect", expect);
        }

        assertEquals(code, probe(settings).code());
    }

    @Test
    void findsTextInResponseWithoutEnd() throws Exception {
        String url = "http://127.0.0.1:" + web.getAddress().getPort() + "/events";

        assertEquals(Finding.RUNNING, probe(Map.of("probe", "http", "url", url, "expect", "ready")));
        assertThrows(
                SocketTimeoutException.class,
                () -> new ServiceSettings("web", Map.of("probe", "http", "url", url, "expect", "steady"))
                        .probe(ServiceSettings.probeProviders())
                        .look(Instant.EPOCH, Duration.ofMillis(50)));
    }

    @ParameterizedTest
    @CsvSource({
        "ssh, SSH-2.0-OpenSSH_9.2, RUNNING, NONE",
        "ssh, 220 mail ready, WRONG_ANSWER, RESTART",
        "memcached, VERSION 1.6.18, RUNNING, NONE",
        "memcached, ERROR Too many open connections, WRONG_ANSWER, NONE",
        "redis, +PONG, RUNNING, NONE",
        "redis, -NOAUTH Authentication required., RUNNING, NONE",
        "redis, -ERR unknown command, WRONG_ANSWER, ACTION",
        "redis, -ERR max number of clients reached, WRONG_ANSWER, NONE",
        "redis, -LOADING the dataset, SILENT, NONE",
        "redis, nonsense, WRONG_ANSWER, RESTART",
        "tcp, whatever, RUNNING, NONE"
    })
    void checksResponseOfServer(String probe, String answer, StateCode code, JustifiedRepair justifiedRepair)
            throws Exception {
        try (var listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var server = new Thread(() -> {
                try (Socket connection = listener.accept()) {
                    connection.getOutputStream().write((answer + "\r\n").getBytes(UTF_8));
                    connection.shutdownOutput();
                    connection.getInputStream().readAllBytes();
                } catch (IOException e) {
                    // the probe has closed the connection
                }
            });
            server.start();

            Observation found = observation(Map.of("probe", probe, "port", Integer.toString(listener.getLocalPort())));
            assertEquals(List.of(code, justifiedRepair), List.of(found.code(), found.justifiedRepair()));
            server.join();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'echo fine', RUNNING, ",
        "'echo \"DISK WARNING - 9% left | free=9%\"; exit 1', DEGRADED, DISK WARNING - 9% left",
        "'echo CRITICAL >&2; exit 2', WRONG_ANSWER, CRITICAL",
        "'exit 3', UNKNOWN, exit code 3",
        "'no-such-plugin', WRONG_ANSWER, 'exit code 127: /bin/sh: 1: no-such-plugin: not found'"
    })
    void interpretsCommandLikeNagiosPlugin(String command, StateCode code, String detail) throws Exception {
        var settings = new ServiceSettings("disk", Map.of("probe", "command", "command", command));
        var threads = new Threads("n1", System::nanoTime);
        try (threads) {
            var exec = new NodeExec(
                    threads,
                    ExecSettings.NOTHING,
                    new ProgramRunner(threads, System::nanoTime),
                    InstantSource.system());
            var context = new ProbeContext(exec, new ProbeContext.AccessibleFiles(List.of(), 0), () -> {
                throw new AssertionError("the status is not needed");
            });
            Probe probe = context.initialize(settings.probe(ServiceSettings.probeProviders()));

            assertEquals(new Finding(code, Optional.ofNullable(detail)), probe.look(Instant.EPOCH, TIMEOUT));
        }
    }

    @Test
    void detectsRunningProgram() throws Exception {
        String java = ProcessHandle.current().info().command().orElseThrow();

        assertEquals(Finding.RUNNING, probe(Map.of("probe", "process", "process", java)));
        assertEquals(Finding.RUNNING, probe(Map.of("probe", "process", "process", "java")));
        assertEquals(
                StateCode.STOPPED,
                probe(Map.of("probe", "process", "process", "jav")).code());
        assertEquals(
                StateCode.STOPPED,
                probe(Map.of("probe", "process", "process", "/bin/no-java")).code());
    }

    @Test
    void failsWithoutResponse() throws Exception {
        String port = Integer.toString(Ports.free());
        assertThrows(ConnectException.class, () -> probe(Map.of("probe", "tcp", "port", port)));
        try (var mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var settings =
                    new ServiceSettings("mute", Map.of("probe", "ssh", "port", Integer.toString(mute.getLocalPort())));
            assertThrows(
                    SocketTimeoutException.class,
                    () -> settings.probe(ServiceSettings.probeProviders()).look(Instant.EPOCH, Duration.ofMillis(50)));
        }
    }

    @Test
    void checksDatabaseWithStatement() throws Exception {
        assertEquals(
                Finding.RUNNING,
                probe(Map.of("probe", "jdbc", "url", "jdbc:hsqldb:mem:probe;shutdown=true", "query", "VALUES 1")));
        assertEquals(
                StateCode.STATEMENT_FAILED,
                probe(Map.of(
                                "probe",
                                "jdbc",
                                "url",
                                "jdbc:hsqldb:mem:probe;shutdown=true",
                                "query",
                                "SELECT 1 FROM orders"))
                        .code());
        assertThrows(
                SQLException.class,
                () -> probe(Map.of("probe", "jdbc", "url", "jdbc:hsqldb:hsql://127.0.0.1:" + Ports.free() + "/x")));
    }

    @Test
    void rejectsInvalidSettingsBeforeStart() {
        assertTrue(refusal(Map.of("probe", "smoke-signals")).contains("http, inodes, jdbc"));
        assertTrue(refusal(Map.of("probe", "tcp")).contains("awa.services.web.port"));
        assertTrue(refusal(Map.of("probe", "jdbc", "url", "jdbc:none:x")).contains("no driver"));
        assertTrue(refusal(Map.of("probe", "http", "url", "ftp://x/")).contains("http://"));
    }

    @Test
    void databaseInRecoveryNeedsNoRestart() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (Postgres database = installed.orElseThrow()) {
            Map<String, String> settings = Map.of("probe", "jdbc", "url", database.url() + "?user=awa");
            database.client("psql", "--command=ALTER SYSTEM SET hot_standby = off");
            database.stop();
            assertThrows(SQLException.class, () -> probe(settings));
            Files.createFile(Path.of(database.file("data/standby.signal")));
            database.startServer();

            assertEquals(StateCode.DATABASE_SILENT, probe(settings).code());
            assertEquals("ANSWERING NONE", observe(settings));
        }
    }

    @Test
    void databaseWithTooManyClientsNeedsNoRestartButOneThatFailsItsQueryDoes() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        assumeTrue(installed.isPresent(), "PostgreSQL is not installed");
        try (Postgres database = installed.orElseThrow()) {
            database.client("psql", "--command=CREATE ROLE crowd LOGIN CONNECTION LIMIT 0");
            Map<String, String> settings =
                    Map.of("probe", "jdbc", "url", database.url() + "?user=awa", "query", "SELECT 1/0");

            assertEquals("ANSWERING NONE", observe(Map.of("probe", "jdbc", "url", database.url() + "?user=crowd")));
            assertEquals("ANSWERING RESTART", observe(settings));
            assertEquals(
                    "ANSWERING ACTION",
                    observe(Map.of("probe", "jdbc", "url", database.url() + "?user=awa", "query", "TABLE missing")));
            database.stop();
            assertEquals("REFUSED RESTART", observe(settings));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "200, SERVING NONE",
        "401, ANSWERING NONE",
        "403, ANSWERING ACTION",
        "404, ANSWERING ACTION",
        "407, ANSWERING NONE",
        "429, ANSWERING NONE",
        "499, ANSWERING ACTION",
        "500, ANSWERING RESTART",
        "504, ANSWERING ACTION",
        "599, ANSWERING RESTART",
        "399, SERVING NONE",
        "400, ANSWERING ACTION",
        "502, ANSWERING ACTION",
        "503, ANSWERING RESTART"
    })
    void onlyAnErrorOfTheServerJustifiesARestart(int status, String expected) {
        assertEquals(
                expected,
                observe(Map.of(
                        "probe",
                        "http",
                        "url",
                        "http://127.0.0.1:" + web.getAddress().getPort() + "/" + status)));
    }

    @Test
    void missingTextJustifiesARestart() {
        assertEquals(
                "ANSWERING RESTART",
                observe(Map.of(
                        "probe",
                        "http",
                        "url",
                        "http://127.0.0.1:" + web.getAddress().getPort() + "/200",
                        "expect",
                        "absent")));
    }

    @ParameterizedTest
    @CsvSource({
        "java.net.ConnectException, REFUSED RESTART",
        "java.net.SocketException, SILENT RESTART",
        "java.net.SocketTimeoutException, SILENT RESTART",
        "java.io.EOFException, SILENT RESTART",
        "java.sql.SQLTimeoutException, SILENT RESTART",
        "java.util.concurrent.TimeoutException, SILENT RESTART",
        "java.net.NoRouteToHostException, SILENT ACTION",
        "java.net.UnknownHostException, SILENT ACTION",
        "javax.net.ssl.SSLHandshakeException, ANSWERING ACTION",
        "java.lang.IllegalStateException, SILENT ACTION"
    })
    void onlyABrokenConnectionJustifiesARestart(Class<? extends Exception> cause, String expected) {
        Probe faulty = (now, timeout) -> {
            throw new SQLException(cause.getConstructor(String.class).newInstance("planted"));
        };
        Observation found = ProbeCalls.run(faulty, Instant.EPOCH, TIMEOUT);
        assertEquals(expected, found.presence() + " " + found.justifiedRepair());
        assertEquals(
                Observation.of(
                        StateCode.SILENT, "no answer within 30s", Observation.Presence.SILENT, JustifiedRepair.RESTART),
                ProbeCalls.timedOut(faulty, TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource({
        "exit 0, SERVING NONE, RUNNING",
        "exit 1, UNKNOWN ACTION, STOPPED",
        "echo WARNING - slow; exit 1, SERVING ACTION, STOPPED",
        "exit 2, ABSENT RESTART, STOPPED",
        "echo HTTP CRITICAL; exit 2, UNKNOWN RESTART, STOPPED",
        "exit 3, UNKNOWN NONE, STOPPED",
        "exit 4, ABSENT RESTART, STOPPED",
        "exit 126, UNKNOWN ONE_ACTION, UNKNOWN",
        "exit 127, UNKNOWN ONE_ACTION, UNKNOWN",
        "sleep 600, SILENT RESTART, UNKNOWN"
    })
    void exitCodeDecidesAboutRepairsAndMachines(String command, String expected, StateCode ofMachine) throws Exception {
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            var probe = new CommandProbe("web", command);
            probe.setContext(new ProbeContext(programs.exec(), new ProbeContext.AccessibleFiles(List.of(), 0), null));
            Duration timeout = command.startsWith("sleep") ? Duration.ofMillis(50) : TIMEOUT;
            Observation found = probe.observe(Instant.EPOCH, timeout);
            assertEquals(expected, found.presence() + " " + found.justifiedRepair());
            assertEquals(ofMachine, probe.machineState(timeout).code());
        }
    }

    @Test
    void connectsToTheAddressAndLogsIn() {
        List<String> headers = new CopyOnWriteArrayList<>();
        web.createContext("/private", exchange -> {
            Stream.of("Host", "Authorization")
                    .map(exchange.getRequestHeaders()::getFirst)
                    .forEach(headers::add);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        String host = "shop.invalid:" + web.getAddress().getPort();

        assertEquals(
                "SERVING NONE",
                observe(Map.of(
                        "probe",
                        "http",
                        "url",
                        "http://" + host + "/private",
                        "address",
                        "127.0.0.1",
                        "user",
                        "a",
                        "password",
                        "b")));
        assertEquals(List.of(host, "Basic YTpi"), headers);
    }

    private static Observation observation(Map<String, String> settings) {
        return ProbeCalls.run(
                new ServiceSettings("web", settings).probe(ServiceSettings.probeProviders()), Instant.EPOCH, TIMEOUT);
    }

    private static String observe(Map<String, String> settings) {
        Observation found = observation(settings);
        return found.presence() + " " + found.justifiedRepair();
    }

    private static String refusal(Map<String, String> settings) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> probe(settings))
                .getMessage());
    }

    private static Finding probe(Map<String, String> settings) throws Exception {
        return new ServiceSettings("web", settings)
                .probe(ServiceSettings.probeProviders())
                .look(Instant.EPOCH, TIMEOUT);
    }
}
