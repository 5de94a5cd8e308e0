package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Probe;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The default query with a fake driver that rejects a query without {@code FROM}, as Oracle does before version 23. */
class JdbcDefaultQueryTest {

    private static final String URL = "jdbc:needs-from:";

    private final List<String> executed = new ArrayList<>();
    private final Driver driver = fake(Driver.class);
    private boolean isBroken;

    @BeforeEach
    void register() throws SQLException {
        DriverManager.registerDriver(driver);
    }

    @AfterEach
    void deregister() throws SQLException {
        DriverManager.deregisterDriver(driver);
    }

    @Test
    void findsTheQueryOnceAndNeverRestartsAServerThatAnswers() {
        Probe probe = new JdbcProbe.Provider().create(new ServiceSettings("db", Map.of("url", URL)));
        assertEquals(Observation.HEALTHY, run(probe));

        executed.clear();
        assertEquals(Observation.HEALTHY, run(probe));
        assertEquals(List.of("SELECT 1 FROM DUAL"), executed);

        isBroken = true;
        assertEquals(JustifiedRepair.ACTION, run(probe).justifiedRepair());
    }

    @Test
    void configuredQueryIsNotReplaced() {
        Probe probe =
                new JdbcProbe.Provider().create(new ServiceSettings("db", Map.of("url", URL, "query", "SELECT 1")));

        assertEquals(JustifiedRepair.ACTION, run(probe).justifiedRepair());
        assertEquals(List.of("SELECT 1"), executed);
    }

    private static Observation run(Probe probe) {
        return ProbeCalls.run(probe, Instant.EPOCH, Duration.ofMinutes(1));
    }

    private <T> T fake(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "acceptsURL" -> URL.equals(arguments[0]);
                    case "connect" -> URL.equals(arguments[0]) ? fake(Connection.class) : null;
                    case "createStatement" -> fake(Statement.class);
                    case "execute" -> execute((String) arguments[0]);
                    default -> null;
                }));
    }

    private boolean execute(String query) throws SQLException {
        executed.add(query);
        if (!query.contains("FROM")) {
            throw new SQLException("FROM keyword not found where expected", "42000", 923);
        }
        if (isBroken) {
            throw new SQLException("unable to allocate shared memory", "61000", 4031);
        }
        return true;
    }
}
