package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Processes;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Three servers monitor an nginx, a memcached and a haproxy, and start and stop them. */
@TestInstance(Lifecycle.PER_CLASS)
class HeartbeatIT {

    private static final int STEPS = 3;

    @TempDir
    static Path home;

    private final int web = Ports.free();
    private final int cache = Ports.free();
    private final int balancer = Ports.free();
    private LaunchedCluster cluster;

    @BeforeAll
    void start() throws IOException {
        for (String program : List.of("nginx", "memcached", "haproxy")) {
            assumeTrue(
                    Stream.of("/usr/sbin", "/usr/bin").anyMatch(place -> Files.isExecutable(Path.of(place, program))),
                    program + " is not installed");
        }
        Files.writeString(home.resolve("nginx.conf"), """
                pid %1$s/nginx.pid;
                error_log %1$s/nginx.log;
                events {}
                http {
                  access_log off;
                  client_body_temp_path %1$s/body; proxy_temp_path %1$s/proxy; fastcgi_temp_path %1$s/fastcgi;
                  uwsgi_temp_path %1$s/uwsgi; scgi_temp_path %1$s/scgi;
                  server { listen 127.0.0.1:%2$d; location / { return 200 "orders"; } }
                }
                """.formatted(home, web));
        Files.writeString(home.resolve("haproxy.cfg"), """
                defaults
                  mode http
                  timeout connect 1s
                  timeout client 5s
                  timeout server 5s
                frontend in
                  bind 127.0.0.1:%d
                  default_backend web
                backend web
                  server web1 127.0.0.1:%d
                """.formatted(balancer, web));
        String settings = """
                awa.heartbeat.interval=1s
                awa.services.web1.probe=http
                awa.services.web1.url=http://127.0.0.1:%2$d/
                awa.services.web1.expect=orders
                awa.services.web1.mode=nginx
                awa.services.web1.start=nginx -c %1$s/nginx.conf
                awa.services.web1.stop=nginx -c %1$s/nginx.conf -s stop
                awa.services.nosql1.probe=memcached
                awa.services.nosql1.port=%3$d
                awa.services.nosql1.timeout=500ms
                awa.services.nosql1.retries=1
                awa.services.nosql1.mode=memcache
                awa.services.nosql1.role=master
                awa.services.nosql1.start=memcached -d -u $(id -un) -l 127.0.0.1 -p %3$d -P %1$s/nosql1.pid
                awa.services.nosql1.stop=kill $(cat %1$s/nosql1.pid)
                awa.services.lb3.probe=http
                awa.services.lb3.url=http://127.0.0.1:%4$d/
                awa.services.lb3.mode=haproxy
                awa.services.lb3.start=haproxy -D -f %1$s/haproxy.cfg -p %1$s/lb3.pid
                awa.services.lb3.stop=kill $(cat %1$s/lb3.pid)
                awa.services.job.probe=command
                awa.services.job.command=test -f %1$s/job || exit 2
                awa.services.job.install=%1$s/job.sh
                awa.workers.doctor.command=cat >> %1$s/events; echo >> %1$s/events
                """.formatted(home, web, cache, balancer);
        Files.writeString(home.resolve("job.sh"), """
                #!/bin/sh
                echo "$AWA_ACTION_ID" >> %1$s/begun
                [ "$(grep -cx "$AWA_ACTION_ID" %1$s/begun)" -gt 1 ] || sleep 97560
                touch %1$s/job
                """.formatted(home));
        assertTrue(home.resolve("job.sh").toFile().setExecutable(true));
        cluster = LaunchedCluster.of(
                home,
                3,
                server -> write(
                        server.withoutDatabase(),
                        settings + "awa.exec.mode=" + (server.name().equals("db-3") ? "shell" : "none")));
    }

    private static void write(LaunchedServer server, String settings) {
        unchecked(() -> Files.writeString(server.directory().resolve("awa.properties"), settings));
    }

    @AfterAll
    void stop() throws IOException {
        if (cluster == null) {
            return;
        }
        cluster.close();
        for (String pid : List.of("nginx.pid", "nosql1.pid", "lb3.pid")) {
            if (Files.exists(home.resolve(pid))) { // only if a test has failed
                ProcessHandle.of(pid(pid))
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(home.toString()))
                        .ifPresent(ProcessHandle::destroy);
            }
        }
    }

    /** Expects the states, codes and messages that ScrambleDB documents. */
    @Test
    @Tag("H1")
    @Tag("H2")
    @Tag("H3")
    @Tag("H9")
    void startsMonitorsAndStopsServices() throws Exception {
        LaunchedServer one = cluster.server(1);
        one.awa("services", "status"); // before this first request, the services may be unknown
        await().atMost(LaunchedServer.LONGEST).until(() -> states().size() == 4);

        for (String name : List.of("web1", "nosql1", "lb3")) {
            LaunchedServer.Result started = cluster.server(2).awa("services", "start", name);
            assertEquals(0, started.code(), started::toString);
        }
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> states().entrySet().stream()
                        .allMatch(each -> each.getValue().equals("running")
                                || each.getKey().equals("job")));
        JsonObject answer = json(one.awa(
                "command",
                "{\"level\":\"services\",\"command\":{\"action\":\"status\",\"group\":\"nosql1\",\"type\":\"all\"}}"));
        JsonObject nosql = answer.getJsonArray("services").getJsonObject(0).getJsonObject("nosql1");
        assertEquals(
                List.of("000000", "127.0.0.1", "memcache", "nosql1", "running", "master"),
                Stream.of("code", "ip", "mode", "name", "state", "status")
                        .map(nosql::getString)
                        .toList());
        assertTrue(
                nosql.getString("time").matches("[A-Z][a-z]{2} [A-Z][a-z]{2} [ 1-3][0-9] [0-9:]{8} [0-9]{4}"),
                nosql::toString);

        signal("STOP", "nosql1.pid");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> states().get("nosql1").equals("Memcache communication failure"));
        signal("CONT", "nosql1.pid");
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> states().get("nosql1").equals("running"));
        JsonObject hung = await().atMost(LaunchedServer.LONGEST)
                .until(
                        () -> workerEvents("nosql1").stream()
                                .filter(event -> event.getString("code").equals("ER0005"))
                                .toList(),
                        events -> events.size() == 1)
                .get(0);
        assertEquals(
                List.of("127.0.0.1", "nosql1", "services", "running", "Memcache communication failure", "000000"),
                Stream.of("ip", "name", "type", "previous_state", "state", "previous_code")
                        .map(hung::getString)
                        .toList());

        JsonObject heartbeat = json(one.awa("instances", "heartbeat"));
        assertEquals(3, heartbeat.getJsonObject("hosts").size(), heartbeat::toString);
        JsonObject lo = heartbeat
                .getJsonObject("host")
                .getJsonArray("interfaces")
                .getJsonObject(0)
                .getJsonObject("lo");
        assertEquals(List.of("127.0.0.1", "UP"), List.of(lo.getString("IP"), lo.getString("STATE")));
        assertEquals(
                4,
                heartbeat
                        .getJsonObject("services_status")
                        .getJsonArray("services")
                        .size());
        assertEquals(0, one.awa("services", "stop", "all", "haproxy").code());
        await().atMost(LaunchedServer.LONGEST).until(() -> states().get("lb3").equals("stopped"));
        for (String name : List.of("web1", "nosql1")) {
            assertEquals(0, one.awa("services", "stop", name).code());
        }
    }

    @Test
    @Tag("H10")
    @Tag("H12")
    @Tag("long")
    void marksStepOfKilledNodeUnknownAndNeverRepeatsIt() throws Exception {
        String step =
                "{do_level:'services',do_group:'job',do_action:'install',event_type:'instances',event_ip:'127.0.0.1',event_state:'running'}";
        JsonObject queued =
                json(cluster.server(1).awa("command", "{actions:[" + String.join(",", step, step, step) + "]}"));
        long first = queued.getJsonArray("actions")
                .getJsonObject(0)
                .getJsonNumber("id")
                .longValueExact();
        for (long id = first; id < first + STEPS; id++) {
            long number = id;
            String idText = Long.toString(id);
            await().atMost(LaunchedServer.LONGEST).until(() -> startedSteps().contains(idText));
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> isAction(number, "running")); // a restarted server may not know the state yet
            JsonObject running = action(id);
            LaunchedServer executor = cluster.servers().stream()
                    .filter(server -> server.name().equals(running.getString("node")))
                    .findFirst()
                    .orElseThrow();
            executor.kill9();
            await().atMost(LaunchedServer.LONGEST).until(() -> isAction(number, "unknown"));
            assertEquals(List.of(), remainingProcesses(), "the action ended with its node");

            LaunchedServer.Result again = other(executor).awa("action", "retry", idText);

            assertEquals(0, again.code(), again::toString);
            cluster.restore();
        }
        await().atMost(LaunchedServer.LONGEST).until(() -> actions().isEmpty());
        for (long id = first; id < first + STEPS; id++) {
            String idText = Long.toString(id);
            assertEquals(
                    2,
                    startedSteps().stream().filter(idText::equals).count(),
                    "each step ran once, and once more for the retry");
        }
    }

    /** The example file of gossipcheck's own page, unchanged. None of its actions is allowed to run. */
    @Test
    @Tag("G8")
    @Tag("G9")
    @Tag("G16")
    void acceptsExampleFileOfGossipcheck() throws Exception {
        Path file = Files.writeString(home.resolve("file.json"), """
                {
                  "resolv_has_8888": {
                    "type": "file_contains",
                    "path": "/etc/resolv.conf",
                    "check": "8.8.8.8",
                    "action": "echo 8.8.8.8 >> /etc/resolv.conf"
                  },
                  "syslog_pidfile_exists": {
                    "type": "file_exists",
                    "path": "/var/run/syslog.pid",
                    "action": "shutdown -r now"
                  },
                  "check_nginx_running": {
                    "type": "process_running",
                    "path": "/usr/bin/nginx",
                    "action": "service nginx restart"
                  }
                }
                """);

        LaunchedServer.Result shown = cluster.server(1).awa("check", "-f", file.toString(), "--nodes", "db-1,db-2");

        assertEquals(2, shown.code(), shown::toString);
        assertEquals(
                6, shown.out().lines().filter(line -> line.startsWith("db-")).count(), shown::toString);
        assertTrue(shown.out().contains("refused: awa.exec.mode is none"), shown::toString);

        LaunchedServer.Result here = cluster.server(3).awa("local-check", "-f", file.toString());

        assertEquals(
                List.of("db-3  check_nginx_running", "db-3  resolv_has_8888", "db-3  syslog_pidfile_exists"),
                here.out()
                        .lines()
                        .skip(1)
                        .map(line -> line.replaceFirst("(\\S+  \\S+).*", "$1"))
                        .toList(),
                here::toString);
        assertTrue(here.out().lines().skip(1).allMatch(line -> line.endsWith(" -")), () -> "no action runs: " + here);
    }

    @Test
    @Tag("G4")
    @Tag("long")
    void doesNotRepeatActionThatKilledItsNode() throws Exception {
        LaunchedServer victim = cluster.server(3);
        Path file = Files.writeString(home.resolve("kill.json"), """
                {"never": {"type": "file_exists", "path": "%1$s/never", "action": "echo ran >> %1$s/ran; kill -9 %2$d"}}
                """.formatted(home, victim.pid()));
        CompletableFuture<LaunchedServer.Result> check = CompletableFuture.supplyAsync(
                () -> cluster.server(1).awa("check", "-f", file.toString(), "--nodes", "db-3", "--wait", "60s"));
        victim.awaitEnd(LaunchedServer.LONGEST);
        cluster.restore();

        LaunchedServer.Result shown = check.join();

        assertEquals(1, shown.code(), shown::toString);
        assertTrue(shown.out().contains("does not repeat it"), shown::toString);
        assertEquals(List.of("ran"), Files.readAllLines(home.resolve("ran")));
    }

    private static List<String> remainingProcesses() {
        return ProcessHandle.allProcesses()
                .flatMap(each -> each.info().commandLine().stream())
                .filter(line -> line.endsWith("sleep 97560"))
                .toList();
    }

    private LaunchedServer other(LaunchedServer excluded) {
        return cluster.servers().stream()
                .filter(server -> server != excluded)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> startedSteps() throws IOException {
        Path file = home.resolve("begun");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private boolean isAction(long id, String state) {
        return actions().stream()
                .anyMatch(each -> each.getJsonNumber("id").longValueExact() == id
                        && each.getString("state").equals(state));
    }

    private JsonObject action(long id) {
        return actions().stream()
                .filter(each -> each.getJsonNumber("id").longValueExact() == id)
                .findFirst()
                .orElseThrow();
    }

    private List<JsonObject> actions() {
        LaunchedServer running = cluster.servers().stream()
                .filter(LaunchedServer::isRunning)
                .findFirst()
                .orElseThrow();
        return json(running.awa("action", "list", "--json"))
                .getJsonArray("actions")
                .getValuesAs(JsonObject.class);
    }

    private Map<String, String> states() {
        LaunchedServer.Result shown = cluster.server(3).awa("services", "status", "--json");
        return shown.out().isEmpty()
                ? Map.of()
                : json(shown).getJsonArray("services").getValuesAs(JsonObject.class).stream()
                        .collect(java.util.stream.Collectors.toMap(
                                each -> each.getString("name"), each -> each.getString("state")));
    }

    /** The events of a service that the worker received. */
    private static List<JsonObject> workerEvents(String service) throws IOException {
        Path file = home.resolve("events");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .filter(line -> !line.isEmpty())
                        .flatMap(line -> read(line).getJsonArray("events").getValuesAs(JsonObject.class).stream())
                        .filter(event -> event.getString("name").equals(service) && event.containsKey("code"))
                        .toList()
                : List.of();
    }

    private static JsonObject json(LaunchedServer.Result result) {
        return read(result.out());
    }

    private static JsonObject read(String text) {
        try (var reader = Json.createReader(new StringReader(text))) {
            return reader.readObject();
        }
    }

    private static void signal(String signal, String pid) throws IOException {
        assertTrue(Processes.signal(pid(pid), signal));
    }

    private static long pid(String file) throws IOException {
        return Long.parseLong(Files.readString(home.resolve(file)).strip());
    }

    private static void unchecked(Callable<?> call) {
        try {
            call.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
