package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Redis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The Redis recipe of the manual, with three real servers and a client that writes all the time. */
@Tag("H17")
@Timeout(900)
class RedisSwitchIT {

    @TempDir
    private Path home;

    private final List<Redis> servers = new ArrayList<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    private LaunchedServer node;

    @BeforeEach
    void start() throws Exception {
        var settings = new StringBuilder("awa.security.allow-readable-secrets=true\n");
        String script = "REDISCLI_AUTH='" + Redis.PASSWORD + "' sh "
                + Path.of("target/awa/share/redis/role.sh").toAbsolutePath();
        for (int i = 0; i < 3; i++) {
            Redis redis = Redis.start(
                    home, i == 0 ? "" : "replicaof 127.0.0.1 " + servers.get(0).port());
            servers.add(redis);
            for (String line : List.of(
                    "probe=redis",
                    "port=" + redis.port(),
                    "password=" + Redis.PASSWORD,
                    "cluster=cache",
                    "interval=1s",
                    "timeout=30s",
                    "role=" + (i == 0 ? "master" : "slave"),
                    "start=" + redis.startCommand(),
                    "stop=" + redis.stopCommand(),
                    "promote=" + script,
                    "demote=" + script)) {
                settings.append("awa.services.r" + i + "." + line + "\n");
            }
        }
        node = new LaunchedServer(home, "db-1").withoutDatabase();
        Files.writeString(node.directory().resolve("awa.properties"), settings);
        node.start("--first").awaitServing();
        awaitPrimary();
    }

    @AfterEach
    void stop() throws IOException {
        client.shutdownNow();
        if (node != null) {
            node.close();
        }
        for (Redis redis : servers) {
            redis.close();
        }
    }

    @Test
    void switchAndRollingRestartLoseNoWrite() throws Exception {
        switchWhileWriting(1);
    }

    @Test
    @Tag("long")
    void twentySwitchesAndTwentyRollingRestartsLoseNoWrite() throws Exception {
        switchWhileWriting(20);
    }

    private void switchWhileWriting(int rounds) throws Exception {
        var unused = client.scheduleWithFixedDelay(this::writeToAll, 0, 10, TimeUnit.MILLISECONDS);
        for (int round = 0; round < rounds; round++) {
            assertSucceeds("services", "switch", "r" + (servers.indexOf(awaitPrimary()) + 1) % 3);
            awaitPrimary();
            assertSucceeds("services", "rolling_restart", "cache");
        }
        client.shutdown();
        assertTrue(client.awaitTermination(1, TimeUnit.MINUTES));

        System.out.println(acknowledged.size() + " acknowledged writes");
        assertFalse(acknowledged.isEmpty());
        awaitPrimary().call("SMEMBERS orders").lines().forEach(acknowledged::remove);
        assertEquals(0, acknowledged.size(), "lost writes");
        node.awaitHealthy();
    }

    @Test
    void deadPrimaryIsReplacedAfterTheOperatorConfirmsIt() throws Exception {
        servers.remove(0).close();

        assertEquals(1, node.awa("services", "switch", "r1").code());
        assertSucceeds("action", "forget", "1");

        await().atMost(LaunchedServer.LONGEST).until(() -> follows(servers.get(1), servers.get(0)));
    }

    @Test
    void crashedPrimaryStartsOnlyWithTheOverride() throws Exception {
        servers.get(0).close();
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> node.status().toString().contains("awa services switch r1"));

        LaunchedServer.Result refused = node.awa("services", "restart", "r0");
        assertEquals(1, refused.code(), refused::toString);
        assertTrue(refused.err().contains("--skip-replication-check"), refused::toString);

        assertSucceeds("services", "start", "r0", "--skip-replication-check");
    }

    @Test
    void commandSaysThatItSkippedTheCheck() {
        LaunchedServer.Result result = node.awa("services", "switch", "r1", "--skip-replication-check");

        assertEquals(0, result.code(), result::toString);
        assertTrue(result.err().contains("replication was not checked"), result::toString);
    }

    /** Whichever server accepts a write must not lose it, so this also detects a second primary. */
    private void writeToAll() {
        for (Redis redis : servers) {
            String order = UUID.randomUUID().toString();
            try {
                if (redis.call("SADD orders " + order).equals(":1")) {
                    acknowledged.add(order);
                }
            } catch (IOException e) {
                // the server is restarting
            }
        }
    }

    /** Waits until AWA shows all servers as running, and the two replicas follow the third one directly. */
    private Redis awaitPrimary() {
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> node.awa("services", "status")
                                .out()
                                .lines()
                                .filter(line -> line.contains(" running "))
                                .count()
                        == 3);
        return await().atMost(LaunchedServer.LONGEST)
                .until(this::findPrimary, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<Redis> findPrimary() throws IOException {
        for (int i = 0; i < 3; i++) {
            if (follows(servers.get((i + 1) % 3), servers.get(i))
                    && follows(servers.get((i + 2) % 3), servers.get(i))) {
                return Optional.of(servers.get(i));
            }
        }
        return Optional.empty();
    }

    private static boolean follows(Redis replica, Redis primary) throws IOException {
        return replica.call("INFO replication").contains("master_port:" + primary.port() + "\r\nmaster_link_status:up");
    }

    private void assertSucceeds(String... command) {
        LaunchedServer.Result result = node.awa(command);
        assertEquals(0, result.code(), result::toString);
        assertEquals("", result.err());
    }
}
