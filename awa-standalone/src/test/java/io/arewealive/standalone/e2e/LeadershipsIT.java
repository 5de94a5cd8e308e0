package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Leadership;
import io.arewealive.testkit.Ports;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows the leadership of two services to an operator, at a server of the same cluster. */
class LeadershipsIT {

    private static final String REMEDY = "to have the record recreated, delete it: ";

    @TempDir
    private Path home;

    @Test
    @Tag("C2")
    @Tag("C8")
    void showsLeaderWithReasonsAndRepairsUnreadableRecord() {
        try (LaunchedServer server = new LaunchedServer(home, "db-1").withoutDatabase()) {
            server.start("--first").awaitServing();
            assertEquals(0, server.awa("config", "set", "awa.lease", "10s").code());
            try (Awa first = join(server, "web-1");
                    Awa second = join(server, "web-2")) {
                Leadership leadership = first.failover().leadership("report");
                JsonObject before = awaitShown(server, shown -> isLeader(shown, "web-1"));
                second.failover().leadership("report");
                awaitShown(server, shown -> shown.getJsonArray("candidates").size() == 2);

                leadership.close();

                JsonObject after = awaitShown(server, shown -> isLeader(shown, "web-2"));
                assertTrue(after.getInt("token") > before.getInt("token"), before + " " + after);
                assertEquals(
                        List.of(
                                "web-1 acquired leadership \"report\"",
                                "web-2 took over leadership \"report\" from web-1"),
                        after.getJsonArray("events").getValuesAs(JsonObject.class).stream()
                                .map(event -> event.getString("message"))
                                .toList());
                assertTrue(
                        after.getJsonArray("why").toString().contains("web-1 held it: it resigned"), after::toString);

                assertEquals(
                        0,
                        server.awa("kv", "set", "--force", "awa/leadership/report", "?")
                                .code());
                String remedy = awaitRemedy(server);
                assertEquals(
                        0,
                        server.awa(remedy.substring("awa ".length()).split(" ")).code(),
                        remedy);
                awaitShown(server, shown -> isLeader(shown, "web-2") && shown.getInt("token") > after.getInt("token"));
            }
        }
    }

    @Test
    void operatorReleasesALockOnlyWithItsTokenAndForce() {
        try (LaunchedServer server = new LaunchedServer(home, "db-1").withoutDatabase()) {
            server.start("--first").awaitServing();
            try (Awa service = join(server, "web-1")) {
                Duration hour = Duration.ofHours(1);
                ClusterLock lock = service.failover().tryLock("order:42", hour).orElseThrow();
                assertTrue(lock.extend(hour.multipliedBy(2)));
                String token = Long.toString(lock.token());

                String list = server.awa("lock", "list").out();
                assertTrue(list.matches("(?s).*order:42 +web-1 +\\S+ +" + token + "\\s*"), list);
                assertTrue(server.awa("lock", "list", "--json").out().contains("\"token\": " + token));
                assertTrue(
                        server.awa("lock", "release", "order:42", token).err().contains("add --force"));
                assertEquals(
                        1,
                        server.awa("lock", "release", "order:42", "7", "--force")
                                .code());
                assertTrue(service.failover().tryLock("order:42", hour).isEmpty());

                assertEquals(
                        0,
                        server.awa("lock", "release", "order:42", token, "--force")
                                .code());
                assertTrue(service.failover().tryLock("order:42", hour).isPresent());
            }
        }
    }

    private static boolean isLeader(JsonObject shown, String node) {
        return shown.get("leader").equals(Json.createValue(node));
    }

    private static JsonObject awaitShown(LaunchedServer server, Predicate<JsonObject> wanted) {
        return await("awa leadership show report")
                .atMost(LaunchedServer.LONGEST)
                .until(
                        () -> {
                            LaunchedServer.Result run = server.awa("leadership", "show", "report", "--json");
                            String json = run.out().isEmpty() ? "{\"leader\":null,\"candidates\":[]}" : run.out();
                            return Json.createReader(new StringReader(json)).readObject();
                        },
                        wanted);
    }

    /** Returns the command that status recommends for the record that cannot be read. */
    private static String awaitRemedy(LaunchedServer server) {
        return await("the remedy")
                .atMost(LaunchedServer.LONGEST)
                .until(
                        () -> server.status().getJsonArray("problems").getValuesAs(JsonObject.class).stream()
                                .filter(problem -> problem.getString("subject").equals("leadership report"))
                                .map(problem -> problem.getString("remedy"))
                                .filter(remedy -> remedy.contains(REMEDY))
                                .map(remedy -> remedy.substring(remedy.indexOf(REMEDY) + REMEDY.length()))
                                .findFirst()
                                .orElse(""),
                        remedy -> !remedy.isEmpty());
    }

    private static Awa join(LaunchedServer server, String name) {
        return Awa.builder()
                .cluster("awa")
                .name(name)
                .port(Ports.free())
                .set("awa.data", "memory")
                .set("awa.store", "none")
                .set("awa.jmx.enabled", "false")
                .join(server.address())
                .start();
    }
}
