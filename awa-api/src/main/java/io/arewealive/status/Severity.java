package io.arewealive.status;

import io.arewealive.heartbeat.StateCode;
import java.util.Locale;
import java.util.Optional;

/** The severity of a problem, in ascending order. */
public enum Severity {
    /** For information; does not affect exit codes. */
    INFO,
    /** Something is suspect, lagging or has left. Exit code 1 of {@code awa status}. */
    WARNING,
    /** Something is down. Exit code 2 of {@code awa status}. */
    CRITICAL;

    /** Returns the severity of the state of a service, an instance or a check. */
    public static Severity of(StateCode code) {
        return switch (code) {
            case RUNNING, STARTING, STOPPING, INSTALLING, REMOVING, DELAYED -> INFO;
            case CERTIFICATE_ENDS, DEGRADED, UNKNOWN, PENDING, NO_HEARTBEAT, NOT_UNDERSTOOD, REFUSED -> WARNING;
            case STATEMENT_FAILED, DATABASE_SILENT, MEMCACHED_SILENT, STOPPED, SILENT, WRONG_ANSWER -> CRITICAL;
        };
    }

    /**
     * Returns {@link #INFO} if the state has a known cause, such as maintenance, because no alert is needed then.
     * Otherwise returns {@link #of(StateCode)}.
     */
    public static Severity of(StateCode code, Optional<String> cause) {
        return cause.isPresent() ? INFO : of(code);
    }

    /** Returns the value in JSON and MBeans, in lower case. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
