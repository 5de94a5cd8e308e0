package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Connects to a database with a JDBC driver on the class path, and executes a statement. */
final class JdbcProbe implements ObservingProbe {

    /**
     * The default queries, tried in order because no single query works on every database. HSQLDB, Derby and Db2 need
     * the second query, and Oracle before version 23 needs the third.
     */
    private static final List<String> DEFAULT_QUERIES = List.of("SELECT 1", "VALUES 1", "SELECT 1 FROM DUAL");

    private static final String SQL_SERVER_PORT = "1433";

    /**
     * The maximum connect timeout for testing whether a port is closed. It must be shorter than the operating system's
     * connect timeout, because Java reports that timeout with the same exception as a refused connection.
     */
    private static final int MAX_CONNECT_MILLIS = 10_000;

    /**
     * The result for a query that timed out or was canceled after a successful login. This result does not justify a
     * restart. The query may be waiting for a lock, and a restart would abort the work that holds the lock, such as a
     * schema migration.
     */
    private static final Observation SLOW_QUERY = Observation.of(
            StateCode.STATEMENT_FAILED,
            ProbeCalls.NO_RESTART + "the login succeeded, but the query timed out or was canceled; look for locks",
            Presence.ANSWERING,
            JustifiedRepair.NONE);

    private final String url;
    private final Properties login = new Properties();
    private final List<String> queries;
    private final Driver driver;
    private volatile boolean hasLoggedIn;

    /**
     * The query to try first: the last query that the server accepted. Remembering it keeps rejected queries from
     * filling the server's log.
     */
    private volatile String accepted;

    private JdbcProbe(PartSettings settings) {
        url = settings.require("url");
        login.putAll(LoginLimits.of(url));
        settings.find("user").ifPresent(user -> login.setProperty("user", user));
        settings.find("password").ifPresent(password -> login.setProperty("password", password));
        queries = settings.find("query").map(List::of).orElse(DEFAULT_QUERIES);
        accepted = queries.get(0);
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

    /** Provides the {@code jdbc} probe type. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "jdbc";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new JdbcProbe(settings);
        }

        /**
         * Returns true, which restricts this probe to a node's own configuration, because some drivers create the files
         * that the URL names.
         */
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
            return query(connection, Math.max(1, Math.toIntExact(timeout.toSeconds())));
        } catch (SQLException e) {
            if (JdbcErrors.isRefusalOfServer(e)) {
                return Observation.of(
                        silent(),
                        ProbeCalls.NO_RESTART + ProbeCalls.reason(e),
                        Presence.ANSWERING,
                        JustifiedRepair.NONE);
            }
            if (!hasLoggedIn && !ProbeCalls.isCausedBy(e, IOException.class) && isPortClosed(timeout)) {
                return Observation.of(silent(), ProbeCalls.reason(e), Presence.REFUSED, JustifiedRepair.RESTART);
            }
            throw e;
        }
    }

    @Override
    public Optional<Observation> partialResult() {
        return hasLoggedIn ? Optional.of(SLOW_QUERY) : Optional.empty();
    }

    private Observation query(Connection connection, int seconds) {
        String first = accepted;
        Optional<SQLException> failure = execute(connection, first, seconds);
        if (failure.isEmpty()) {
            return Observation.HEALTHY;
        }
        SQLException e = failure.get();
        if (JdbcErrors.isTimeoutOrConflict(e)) {
            return SLOW_QUERY;
        }
        boolean isRejected = JdbcErrors.isOfStatement(e);
        for (String other : queries) {
            if (isRejected
                    && !other.equals(first)
                    && execute(connection, other, seconds).isEmpty()) {
                accepted = other;
                return Observation.HEALTHY;
            }
        }
        // Only an error in the first query of the list can justify a restart. Some databases reject the first default
        // query, so the probe uses a later default query for them. These databases are restarted only if they do not
        // respond.
        boolean needsRestart = !isRejected
                && first.equals(queries.get(0))
                && (JdbcErrors.hasKnownClass(e) || !isValid(connection, seconds));
        return Observation.of(
                StateCode.STATEMENT_FAILED,
                String.valueOf(e.getMessage()),
                Presence.ANSWERING,
                needsRestart ? JustifiedRepair.RESTART : JustifiedRepair.ACTION);
    }

    private static Optional<SQLException> execute(Connection connection, String query, int seconds) {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(seconds);
            statement.execute(query);
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(e);
        }
    }

    private static boolean isValid(Connection connection, int seconds) {
        try {
            return connection.isValid(seconds);
        } catch (SQLException e) {
            return false;
        }
    }

    /**
     * Returns true if every address of the server refuses a direct TCP connection. This test is needed because SQL
     * Server's driver reports a refused connection and an unknown host with the same SQL state, without a cause, and
     * with a localized message.
     */
    private boolean isPortClosed(Duration timeout) {
        try {
            List<InetSocketAddress> addresses = serverAddresses();
            return !addresses.isEmpty() && addresses.stream().allMatch(address -> refuses(address, timeout));
        } catch (UnknownHostException | SQLException | IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean refuses(InetSocketAddress address, Duration timeout) {
        try (var socket = new Socket()) {
            socket.connect(address, (int) Math.min(timeout.toMillis(), MAX_CONNECT_MILLIS));
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * Returns the server's addresses, if the driver reports the host and port under the standard JDBC property names.
     * The list is empty if the driver may connect to a different address, because the URL uses a named instance or a
     * socket factory.
     */
    private List<InetSocketAddress> serverAddresses() throws SQLException, UnknownHostException {
        Map<String, String> properties = new HashMap<>();
        for (DriverPropertyInfo each : driver.getPropertyInfo(url, login)) {
            if (each != null && each.value != null && !each.value.isEmpty()) {
                properties.put(each.name, each.value);
            }
        }
        String host = properties.get("serverName");
        String port = properties.get("portNumber");
        if (host == null
                || port == null
                || properties.containsKey("socketFactoryClass")
                || (properties.containsKey("instanceName") && port.equals(SQL_SERVER_PORT))) {
            return List.of();
        }
        return Stream.of(InetAddress.getAllByName(host))
                .map(address -> new InetSocketAddress(address, Integer.parseInt(port)))
                .toList();
    }
}
