package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.http.testkit.Programs;
import io.arewealive.testkit.Ports;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Real curl, Prometheus and HAProxy, with the sample configurations, against servers whose HTTP port uses TLS and passwords. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class HttpClientsIT {

    private static final Path SHARE = Path.of("target/awa/share");
    private static final String PASSWORD = "prometheus-knows-this";

    private final List<Integer> ports = Ports.free(3);
    private final List<Process> programs = new ArrayList<>();
    private Path home;
    private LaunchedCluster servers;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        Path password = Files.writeString(home.resolve("awa.password"), PASSWORD + "\n");
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
        servers = LaunchedCluster.withKeys(home, 3, number -> """
                awa.http.port=%d
                awa.http.bind=0.0.0.0
                awa.http.public-probes=true
                awa.http.hosts=status.test
                awa.jmx.users.prometheus.password=${file:%s}
                awa.store=none
                """.formatted(ports.get(number - 1), password));
        Path keys = servers.server(1).directory();
        run(
                "keytool",
                "-exportcert",
                "-rfc",
                "-alias",
                "key-1",
                "-keystore",
                keys + "/cluster.p12",
                "-storepass:file",
                keys + "/cluster.password",
                "-file",
                "awa.pem");
    }

    @AfterAll
    void close() throws InterruptedException {
        for (Process program : programs) {
            program.destroyForcibly().waitFor();
        }
        if (servers != null) {
            servers.close();
        }
    }

    @Test
    @Order(1)
    void requiresTlsAndPassword() throws Exception {
        String address = "status.test:" + ports.get(0);

        await().until(() -> curl("https://" + address + "/health"), "200"::equals);
        assertEquals("401", curl("https://" + address + "/status.json"));
        assertEquals("401", curl("https://prometheus:wrong@" + address + "/"));
        assertEquals("200", curl("https://prometheus:" + PASSWORD + "@" + address + "/"));
        assertEquals("000", curl("http://" + address + "/health"));
    }

    @Test
    @Order(2)
    void refusesStartWithUnprotectedOrUsedPort() throws IOException {
        try (var server = new LaunchedServer(home, "alone").withoutDatabase();
                var taken = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
            Path settings = Files.createDirectories(server.directory()).resolve("awa.properties");
            String port = "awa.http.port=" + taken.getLocalPort() + "\n";

            Files.writeString(settings, port + "awa.http.bind=0.0.0.0\n");
            LaunchedServer.Result open = server.awa("server", "--first");
            assertEquals(78, open.code(), open::toString);
            assertTrue(open.err().contains("needs TLS") && open.err().contains("needs a user"), open::toString);

            Files.writeString(settings, port + port.replace("http", "node"));
            LaunchedServer.Result same = server.awa("config", "check");
            assertTrue(same.code() != 0 && same.toString().contains("is the same as awa.node.port"), same::toString);

            Files.writeString(settings, port);
            LaunchedServer.Result used = server.awa("server", "--first");
            assertEquals(76, used.code(), used::toString);
            assertTrue(
                    used.err().contains("awa.http.port: 127.0.0.1:" + taken.getLocalPort() + " is in use"),
                    used::toString);
        }
    }

    @Test
    @Order(3)
    void prometheusScrapesAllNodesAndEvaluatesDashboard() throws Exception {
        String settings =
                Files.readString(SHARE.resolve("prometheus/prometheus.yml")).replace("15s", "1s");
        for (int number = 1; number <= 3; number++) {
            settings = settings.replace("10.0.0." + number + ":7880", "127.0.0.1:" + ports.get(number - 1));
        }
        Files.writeString(home.resolve("prometheus.yml"), settings);
        Files.copy(SHARE.resolve("prometheus/awa-alerts.yml"), home.resolve("awa-alerts.yml"));
        int port = Ports.free();
        Process prometheus = start(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=tsdb",
                "--web.listen-address=127.0.0.1:" + port);

        await().until(() -> query(port, "awa_node_online == 1").size() == 9);

        JsonObject dashboard = Json.createReader(
                        new StringReader(Files.readString(SHARE.resolve("prometheus/awa-dashboard.json"))))
                .readObject();
        for (JsonObject panel : dashboard.getJsonArray("panels").getValuesAs(JsonObject.class)) {
            String expression = panel.getJsonArray("targets")
                    .getJsonObject(0)
                    .getString("expr")
                    .replace("$cluster", "awa");
            boolean isEmpty = List.of("Jobs", "Packages", "Services", "Checks").contains(panel.getString("title"));
            await().alias(expression).until(() -> query(port, expression).isEmpty() == isEmpty);
        }
        prometheus.destroyForcibly();
    }

    /** The HTTP ports also play the service: a metric says which server has received the connection. */
    @Test
    @Order(4)
    void haproxyFollowsMaster() throws Exception {
        int port = Ports.free();
        String settings = Files.readString(SHARE.resolve("haproxy/haproxy.cfg"))
                .replace("0.0.0.0:8000", "127.0.0.1:" + port)
                .replace("GET /package/web", "GET /master")
                .replace(" port 7880", "")
                .replace("/etc/haproxy/", "");
        for (int number = 1; number <= 3; number++) {
            settings = settings.replace("10.0.0." + number + ":8080", "127.0.0.1:" + ports.get(number - 1));
        }
        Files.writeString(home.resolve("haproxy.cfg"), settings);
        start("haproxy", "-db", "-f", "haproxy.cfg");

        String first = awaitMasterBehind(port);
        servers.servers().stream().filter(server -> server.name().equals(first)).forEach(LaunchedServer::kill9);

        assertFalse(first.equals(awaitMasterBehind(port)));
    }

    /** Waits until four requests in a row reach the master, which round robin over several servers would not achieve. */
    private String awaitMasterBehind(int port) {
        String url = "https://prometheus:" + PASSWORD + "@status.test:" + port + "/status.json";
        List<String> reached = new ArrayList<>();
        await().until(() -> {
            reached.clear();
            while (reached.size() < 4 && curl(url).equals("200")) {
                JsonObject status = Json.createReader(new StringReader(Files.readString(home.resolve("body"))))
                        .readObject();
                if (!status.getJsonObject("master").getString("node").equals(status.getString("viewer"))) {
                    return false;
                }
                reached.add(status.getString("viewer"));
            }
            return reached.size() == 4;
        });
        return reached.get(0);
    }

    /** Returns the status code, and leaves the body in the file {@code body}. */
    private String curl(String url) throws IOException, InterruptedException {
        return run(
                "curl",
                "-s",
                "--noproxy",
                "*",
                "--connect-to",
                "::127.0.0.1:",
                "--cacert",
                "awa.pem",
                "-m",
                "60",
                "-o",
                "body",
                "-w",
                "%{http_code}",
                url);
    }

    private static JsonArray query(int port, String expression) throws IOException {
        try (InputStream in = URI.create(
                        "http://127.0.0.1:" + port + "/api/v1/query?query=" + URLEncoder.encode(expression, UTF_8))
                .toURL()
                .openStream()) {
            return Json.createReader(in).readObject().getJsonObject("data").getJsonArray("result");
        }
    }

    private String run(String program, String... arguments) throws IOException, InterruptedException {
        Process process =
                Programs.command(program, arguments).directory(home.toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }

    private Process start(String program, String... arguments) throws IOException {
        Process process = Programs.command(program, arguments)
                .directory(home.toFile())
                .redirectOutput(home.resolve(program + ".log").toFile())
                .start();
        programs.add(process);
        return process;
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(LaunchedServer.LONGEST)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsMatching(e -> e instanceof IOException || e instanceof ClassCastException);
    }
}
