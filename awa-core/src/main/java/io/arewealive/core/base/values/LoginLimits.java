package io.arewealive.core.base.values;

import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/**
 * Timeouts for JDBC drivers that would otherwise wait forever for an unreachable server. Parameters in the JDBC URL
 * take precedence.
 */
public final class LoginLimits {

    /** The timeout for a response. Without it, a connection to a host that has disappeared would stay open forever. */
    public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    private static final String SECONDS = Long.toString(RESPONSE_TIMEOUT.toSeconds());
    private static final String MILLIS = Long.toString(RESPONSE_TIMEOUT.toMillis());

    /**
     * The timeout, in seconds, for canceling a statement on PostgreSQL. The driver sends the cancellation over a second
     * connection, and reports no result for the statement until the cancellation has finished.
     */
    private static final String CANCEL_SECONDS = "3";

    private static final Map<String, Map<String, String>> BY_URL = Map.of(
            "jdbc:postgresql:",
                    Map.of(
                            "connectTimeout",
                            SECONDS,
                            "loginTimeout",
                            SECONDS,
                            "socketTimeout",
                            SECONDS,
                            "cancelSignalTimeout",
                            CANCEL_SECONDS),
            "jdbc:mysql:", Map.of("connectTimeout", MILLIS, "socketTimeout", MILLIS),
            "jdbc:mariadb:", Map.of("connectTimeout", MILLIS, "socketTimeout", MILLIS),
            "jdbc:sqlserver:", Map.of("loginTimeout", SECONDS, "socketTimeout", MILLIS),
            "jdbc:oracle:", Map.of("oracle.net.CONNECT_TIMEOUT", MILLIS, "oracle.jdbc.ReadTimeout", MILLIS));

    private LoginLimits() {}

    /** Returns the connection properties for a JDBC URL; empty for an unknown driver. */
    public static Properties of(String url) {
        var limits = new Properties();
        BY_URL.forEach((start, all) -> {
            if (url.startsWith(start)) {
                limits.putAll(all);
            }
        });
        return limits;
    }
}
