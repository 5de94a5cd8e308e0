package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Evidence;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** Connects to a database with a JDBC driver on the class path, and executes a statement. */
final class JdbcProbe implements ObservingProbe {

    /** The SQL states with which drivers report that no server has answered. */
    private static final Set<String> NO_ANSWER = Set.of("08000", "08001", "08003", "08006", "08S01", "HYT00");

    /** The error of MySQL and MariaDB for too many connections. It comes before the handshake, and so without an SQL state. */
    private static final int TOO_MANY_CONNECTIONS = 1040;

    /** The class of SQL states for a missing right or table, which no restart brings back. */
    private static final String ACCESS_RULE_VIOLATION = "42";

    /** The SQL states for a statement that was canceled or has timed out, also while it waited for a lock. */
    private static final Set<String> CANCELED = Set.of("57014", "55P03", "70100", "HY008", "HYT00");

    /** The errors of MySQL for a lock wait timeout and for max_execution_time, which have no SQL state of their own. */
    private static final Set<Integer> MYSQL_TIMEOUTS = Set.of(1205, 3024);

    /** A restart would abort whatever holds the lock, such as a schema migration. */
    private static final Observation SLOW_QUERY = Observation.of(
            StateCode.STATEMENT_FAILED,
            ProbeCalls.NO_RESTART + "the login succeeded, but the query timed out or was canceled; look for locks",
            Presence.ANSWERING,
            Evidence.NONE);

    private final String url;
    private final Properties login = new Properties();
    private final String query;
    private final Driver driver;
    private volatile boolean hasLoggedIn;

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
    public boolean examinesOwnHost() {
        return UrlHost.namesIn(url).filter(ServiceHosts::isLoopback).isPresent();
    }

    @Override
    public Observation observe(Instant now, Duration timeout) throws SQLException {
        hasLoggedIn = false;
        try (Connection connection = driver.connect(url, login)) {
            if (connection == null) {
                throw new SQLException("the driver does not accept the URL");
            }
            hasLoggedIn = true;
            try (Statement statement = connection.createStatement()) {
                statement.setQueryTimeout(Math.max(1, Math.toIntExact(timeout.toSeconds())));
                statement.execute(query);
                return Observation.HEALTHY;
            } catch (SQLException e) {
                if (isTimeout(e)) {
                    return SLOW_QUERY;
                }
                boolean isOfStatement = String.valueOf(e.getSQLState()).startsWith(ACCESS_RULE_VIOLATION);
                return Observation.of(
                        StateCode.STATEMENT_FAILED,
                        String.valueOf(e.getMessage()),
                        Presence.ANSWERING,
                        isOfStatement ? Evidence.ACTION : Evidence.RESTART);
            }
        } catch (SQLException e) {
            if (isRefusalOfServer(e)) {
                return Observation.of(
                        silent(), ProbeCalls.NO_RESTART + ProbeCalls.reason(e), Presence.ANSWERING, Evidence.NONE);
            }
            throw e;
        }
    }

    @Override
    public Optional<Observation> partialResult() {
        return hasLoggedIn ? Optional.of(SLOW_QUERY) : Optional.empty();
    }

    private static boolean isTimeout(SQLException e) {
        return e instanceof SQLTimeoutException
                || CANCELED.contains(String.valueOf(e.getSQLState()))
                || MYSQL_TIMEOUTS.contains(e.getErrorCode())
                || ProbeCalls.isCausedBy(e, SocketTimeoutException.class);
    }

    /** A server that refuses a login, has too many clients, or recovers, is running. */
    private static boolean isRefusalOfServer(SQLException e) {
        String state = e.getSQLState();
        return e.getErrorCode() == TOO_MANY_CONNECTIONS
                || (state != null && !NO_ANSWER.contains(state) && !ProbeCalls.isCausedBy(e, IOException.class));
    }
}
