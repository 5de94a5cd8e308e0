package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthResult;
import io.arewealive.standalone.AwaProcess;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hsqldb.jdbc.JDBCDataSource;
import org.hsqldb.server.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/monitoring-server.md, with an application that stores its keys in the database. */
class LauncherBesideApplicationIT {
    private final Server databaseServer = new Server();
    private final JDBCDataSource database = new JDBCDataSource();
    private final List<Awa> instances = new ArrayList<>();
    private String url = "";

    @TempDir
    Path home;

    @BeforeEach
    void startDatabase() {
        int port = Ports.free();
        databaseServer.setLogWriter(null);
        databaseServer.setNoSystemExit(true);
        databaseServer.setAddress("127.0.0.1");
        databaseServer.setPort(port);
        databaseServer.setDatabaseName(0, "shop");
        databaseServer.setDatabasePath(0, "mem:" + UUID.randomUUID() + ";user=shop;password=db-secret");
        databaseServer.start();
        url = "jdbc:hsqldb:hsql://127.0.0.1:" + port + "/shop";
        database.setUrl(url);
        database.setUser("shop");
        database.setPassword("db-secret");
    }

    @AfterEach
    void stop() {
        instances.forEach(Awa::close);
        databaseServer.shutdown();
    }

    private Awa startInstance(String name, boolean hasKeys) throws InterruptedException {
        var builder = Awa.builder()
                .cluster("shop")
                .name(name)
                .port(Ports.free())
                .inMemory()
                .database(database)
                .release("1.4.2")
                .set("awa.bind", "127.0.0.1")
                .set("awa.store", "none")
                .set("awa.jmx.enabled", "false")
                .set("awa.min-instances", "1");
        Awa awa = (hasKeys ? builder.keysInDatabase() : builder).start();
        instances.add(awa);
        assertTrue(awa.awaitJoined(LaunchedServer.LONGEST));
        return awa;
    }

    private AwaProcess.Result join(String cluster, String password) throws IOException {
        Files.writeString(home.resolve("db-password"), password + "\r\n");
        return AwaProcess.run(
                home,
                "join",
                url,
                "--cluster",
                cluster,
                "--user",
                "shop",
                "--password-file",
                "db-password",
                "--snmp",
                "--name",
                "monitor",
                "--host",
                "127.0.0.1",
                "--port",
                Integer.toString(Ports.free()));
    }

    private void awaitStatus(int code, String text) {
        await().atMost(LaunchedServer.LONGEST).untilAsserted(() -> {
            AwaProcess.Result status = AwaProcess.run(home, "status");
            assertTrue(status.code() == code && status.out().contains(text), status::toString);
        });
    }

    @Test
    void oneCommandSetsUpAServerThatOutlastsTheInstances() throws Exception {
        Awa first = startInstance("web-1", true);

        AwaProcess.Result joined = join("shop", "db-secret");

        assertEquals(0, joined.code(), joined::toString);
        assertTrue(Files.readString(home.resolve("node.properties")).contains("awa.snmp.enabled=true"));
        Map<String, String> environment =
                Map.of("AWA_SNMP_BIND", "127.0.0.1", "AWA_SNMP_PORT", Integer.toString(Ports.free()));
        try (var server = AwaProcess.start(home, environment, List.of(), "server")) {
            server.awaitServing();
            awaitStatus(0, "2 of 2 online");
            first.healthReporter("queue", HealthOptions.DEFAULT).report(HealthResult.degraded("7 orders wait"));
            awaitStatus(1, "degraded on web-1: 7 orders wait");

            first.close();
            awaitStatus(2, "cluster: no application instance is running, so there is no quorum");
            awaitStatus(2, "no leader, NO QUORUM");

            startInstance("web-2", true);
            awaitStatus(0, "web-2");

            databaseServer.stop();
            awaitStatus(2, "most likely cannot reach their database");
        }
    }

    @Test
    void eachMistakeHasItsOwnMessageAndWritesNothing() throws Exception {
        startInstance("web-1", false);

        assertRefused(join("shop", "wrong-password"), "the table awa_discovery cannot be read");
        assertRefused(join("shopp", "db-secret"), "no instance of cluster shopp is registered");
        assertRefused(join("shop", "db-secret"), "awa init --from DIRECTORY --join 127.0.0.1:");
        assertRefused(AwaProcess.run(home, "join", url), "requires --cluster");
        assertRefused(AwaProcess.run(home, "join", "127.0.0.1:1"), "requires --token");
    }

    private void assertRefused(AwaProcess.Result result, String message) {
        assertTrue(result.code() != 0 && result.err().contains(message), result::toString);
        assertFalse(Files.exists(home.resolve("node.properties")));
    }
}
