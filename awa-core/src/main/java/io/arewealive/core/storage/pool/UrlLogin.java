package io.arewealive.core.storage.pool;

import io.arewealive.core.base.values.LoginLimits;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;

/** Connects to a database through its JDBC URL, for code that has no {@code DataSource}. */
public final class UrlLogin {
    private final String url;
    private final Properties login;

    public UrlLogin(String url, Optional<String> user, Optional<String> password) {
        this.url = url;
        this.login = LoginLimits.of(url);
        user.ifPresent(it -> login.setProperty("user", it));
        password.ifPresent(it -> login.setProperty("password", it));
    }

    /** Opens a connection, which the caller must close. */
    public Connection connect() throws SQLException {
        try {
            return DriverManager.getConnection(url, login);
        } catch (SQLException e) {
            if ("08001".equals(e.getSQLState())
                    && String.valueOf(e.getMessage()).startsWith("No suitable driver")) {
                throw new SQLException(
                        "no JDBC driver on the class path accepts this URL; put its jar into drivers/ next to bin/ of the launcher, or on the class"
                                + " path of the service, and restart",
                        e);
            }
            throw e;
        }
    }
}
