package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Probe;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which failures justify a restart, with the real drivers of several databases. */
class JdbcDriversIT {

    @ParameterizedTest
    @CsvSource({
        "AT_QUERY, 208, ANSWERING ACTION", // missing table
        "AT_QUERY, 229, ANSWERING ACTION", // missing permission
        "AT_QUERY, 1222, ANSWERING NONE", // lock timeout
        "AT_QUERY, 1205, ANSWERING NONE", // deadlock
        "AT_LOGIN, 18456, ANSWERING NONE", // wrong password
        "FATAL, 824, ANSWERING RESTART"
    })
    void sqlServerIsRestartedOnlyIfAnErrorBreaksTheConnection(TdsServer.Failure failure, int number, String expected)
            throws IOException {
        try (var server = new TdsServer(failure, number)) {
            assertEquals(expected, describe(observe(TdsServer.url("127.0.0.1", server.port()) + 60)));
        }
    }

    /** With this option, the driver reports a refused login with the SQL state of a failed connection. */
    @Test
    void sqlServerThatAcceptsConnectionsIsNotRestartedForAFailedLogin() throws IOException {
        try (var server = new TdsServer(TdsServer.Failure.AT_LOGIN, 18_456)) {
            Observation found = observe(TdsServer.url("127.0.0.1", server.port()) + "60;xopenStates=true");

            assertNotEquals(JustifiedRepair.RESTART, found.justifiedRepair());
        }
    }

    @Test
    void unknownNameOfASqlServerJustifiesNoRestart() {
        assertEquals("SILENT ACTION", describe(observe(TdsServer.url("nobody.invalid", Ports.free()) + 1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:sqlserver://127.0.0.1:%d;loginTimeout=1",
                "jdbc:sqlserver://;serverName=127.0.0.1;portNumber=%d;loginTimeout=1",
                "jdbc:postgresql://127.0.0.1:%d/db",
                "jdbc:mysql://127.0.0.1:%d/db",
                "jdbc:mariadb://127.0.0.1:%d/db",
                "jdbc:hsqldb:hsql://127.0.0.1:%d/db",
                "jdbc:h2:tcp://127.0.0.1:%d/db"
            })
    void refusedConnectionJustifiesARestart(String url) {
        assertEquals("REFUSED RESTART", describe(observe(url.formatted(Ports.free()))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:hsqldb:mem:drivers;shutdown=true", "jdbc:h2:mem:", "jdbc:sqlite::memory:"})
    void defaultQuerySucceedsAndAMissingTableJustifiesNoRestart(String url) {
        Probe probe = new JdbcProbe.Provider().create(new ServiceSettings("db", Map.of("url", url)));

        assertEquals(Observation.HEALTHY, run(probe));
        assertEquals(Observation.HEALTHY, run(probe));
        assertEquals("ANSWERING ACTION", describe(observe(url)));
    }

    private static Observation observe(String url) {
        return run(new JdbcProbe.Provider()
                .create(new ServiceSettings("db", Map.of("url", url, "user", "SA", "query", "SELECT * FROM orders"))));
    }

    private static Observation run(Probe probe) {
        return ProbeCalls.run(probe, Instant.EPOCH, Duration.ofMinutes(1));
    }

    private static String describe(Observation found) {
        return found.presence() + " " + found.justifiedRepair();
    }
}
