package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;

/** Connects to a database with a JDBC driver on the class path, and executes a statement. */
final class JdbcProbe implements Probe {

    private final String url;
    private final Properties login = new Properties();
    private final String query;
    private final Driver driver;

    private JdbcProbe(PartSettings settings) {
        url = settings.require("url");
        login.putAll(LoginLimits.of(url));
        settings.find("user").ifPresent(user -> login.setProperty("user", user));
        settings.find("password").ifPresent(password -> login.setProperty("password", password));
        query = settings.find("query").orElse("SELECT 1");
        try {
            driver = DriverManager.getDriver(url);
        } catch (SQLException e) {
            throw new IllegalArgumentException(
                    "no driver on the class path accepts the URL of " + settings.name()
                            + ", which must begin with jdbc:; add the JAR of the database's driver to the class path,"
                            + " for a server to drivers/ beside bin/",
                    e);
        }
    }

    /** Creates these probes. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "jdbc";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new JdbcProbe(settings);
        }

        /** Some drivers create files that the URL names. */
        @Override
        public boolean isOfOneNode() {
            return true;
        }
    }

    @Override
    public StateCode silent() {
        return StateCode.DATABASE_SILENT;
    }

    @Override
    public Finding look(Instant now, Duration timeout) throws SQLException {
        try (Connection connection = driver.connect(url, login)) {
            if (connection == null) {
                throw new SQLException("the driver does not accept the URL");
            }
            try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(Math.max(1, Math.toIntExact(timeout.toSeconds())));
                statement.execute(query);
                return Finding.RUNNING;
            } catch (SQLException e) {
                return Finding.of(StateCode.STATEMENT_FAILED, String.valueOf(e.getMessage()));
            }
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).matches("28...|57P03")) { // a refused login, or a recovery
                return Finding.of(silent(), TimedProbe.NO_REPAIR + ProbeScheduler.reason(e));
            }
            throw e;
        }
    }
}
