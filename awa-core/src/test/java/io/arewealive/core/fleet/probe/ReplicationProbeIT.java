package io.arewealive.core.fleet.probe;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.testkit.Redis;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class ReplicationProbeIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path home;

    private static Observation probe(Redis redis, String user, String password) {
        Map<String, String> parts =
                new HashMap<>(Map.of("port", Integer.toString(redis.port()), "user", user, "password", password));
        parts.values().removeIf(String::isEmpty);
        var settings = new ServiceSettings("cache", parts);
        return ProbeCalls.run(
                new ReplicationProbe(new TcpProbe.Redis().create(settings), new RedisReplication(settings)),
                Instant.EPOCH,
                MINUTE);
    }

    @ParameterizedTest
    @CsvSource({
        "'', two words, PRIMARY",
        "reader, secret, PRIMARY",
        "'', '', UNKNOWN",
        "'', wrong, UNKNOWN",
        "denied, secret, UNKNOWN"
    })
    void redisIsHealthyEvenIfItRefusesToTellItsRole(String user, String password, ReplicationState expected)
            throws Exception {
        try (var redis = Redis.start(home, "user reader on >secret +info\nuser denied on >secret +ping")) {
            assertEquals(Observation.HEALTHY.with(expected), probe(redis, user, password));
        }
    }

    @Test
    void redisReplicatesOnlyAfterItsInitialSync() throws Exception {
        try (var primary = Redis.start(home, "repl-diskless-sync-delay 600");
                var replica = Redis.start(home, "replicaof 127.0.0.1 " + primary.port())) {
            assertEquals(Observation.HEALTHY.with(ReplicationState.DISCONNECTED), probe(replica, "", Redis.PASSWORD));

            primary.call("CONFIG SET repl-diskless-sync-delay 0");

            await().atMost(MINUTE)
                    .until(
                            () -> probe(replica, "", Redis.PASSWORD),
                            Observation.HEALTHY.with(ReplicationState.REPLICATING)::equals);
        }
    }

    @ParameterizedTest
    @CsvSource({"echo Replicating, REPLICATING", "echo primary; exit 1, UNKNOWN", "echo something, UNKNOWN"})
    void commandSuppliesTheStateButCannotFailTheService(String command, ReplicationState expected) {
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            var probe = new ReplicationProbe(
                    (now, timeout) -> Finding.RUNNING, ReplicationProbe.command("db", command, programs.exec()));

            assertEquals(Observation.HEALTHY.with(expected), ProbeCalls.run(probe, Instant.EPOCH, MINUTE));
            assertEquals(Observation.HEALTHY.with(ReplicationState.UNKNOWN), ProbeCalls.timedOut(probe, MINUTE));
        }
    }
}
