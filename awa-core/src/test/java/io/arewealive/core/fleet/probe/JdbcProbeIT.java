package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failures of a real PostgreSQL server justify a restart. */
@EnabledOnOs(OS.LINUX)
class JdbcProbeIT {

    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private static Probe probe(String query) {
        return new JdbcProbe.Provider()
                .create(new ServiceSettings(
                        "db", Map.of("url", DATABASE.server().url(), "user", "awa", "query", query)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SET lock_timeout = 50;"})
    void queryThatWaitsForALockFailsWithoutARestart(String prefix) throws Exception {
        try (Connection migration =
                        DriverManager.getConnection(DATABASE.server().url(), "awa", "");
                Statement statement = migration.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS orders (id int)");
            statement.execute("BEGIN; ALTER TABLE orders ADD price int");
            Probe probe = probe(prefix + "SELECT * FROM orders");

            Observation found = ProbeCalls.run(probe, Instant.EPOCH, TIMEOUT);

            assertEquals(StateCode.STATEMENT_FAILED, found.code());
            assertEquals(JustifiedRepair.NONE, found.justifiedRepair());
            assertEquals(found, ProbeCalls.timedOut(probe, TIMEOUT));
        }
    }

    @Test
    void otherErrorsAndAHangingServerStillJustifyARestart() throws Exception {
        Probe probe = probe("SELECT 1 / 0");
        assertEquals(
                JustifiedRepair.RESTART,
                ProbeCalls.run(probe, Instant.EPOCH, Duration.ofMinutes(1)).justifiedRepair());

        DATABASE.server().signal("STOP");
        try {
            assertFalse(ProbeCalls.run(probe, Instant.EPOCH, TIMEOUT).isHealthy());
            assertEquals(
                    JustifiedRepair.RESTART, ProbeCalls.timedOut(probe, TIMEOUT).justifiedRepair());
        } finally {
            DATABASE.server().signal("CONT");
        }
    }
}
