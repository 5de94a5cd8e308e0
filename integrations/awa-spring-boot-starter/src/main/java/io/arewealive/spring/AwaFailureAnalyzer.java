package io.arewealive.spring;

import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/** Replaces the stack trace of a failed node startup with the reason and the properties to change. */
final class AwaFailureAnalyzer implements FailureAnalyzer {

    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConfigException) {
                return new FailureAnalysis(
                        "The configuration of AWA is invalid:\n\n" + cause.getMessage(),
                        "Correct these properties.",
                        cause);
            }
            if (cause instanceof StartException start) {
                return new FailureAnalysis("AWA cannot start: " + start.getMessage(), action(start.reason()), start);
            }
        }
        return null;
    }

    private static String action(StartException.Reason reason) {
        return switch (reason) {
            case NO_START_GIVEN ->
                "Define one DataSource that all instances share, or mark it as @Primary if there are several."
                        + " Without a database, list all instances in awa.join and set awa.bootstrap=seeds.";
            case PORT_IN_USE -> "Set awa.node.port to a free port.";
            case IN_USE -> "Give each instance on this host its own awa.node.name and data directory.";
            case DATA_NOT_WRITABLE -> "Set awa.data to a directory that the application can write to.";
            case NOT_ALLOWED -> "Check awa.security.keystore and awa.security.keystore-password.";
            default -> "Resolve this problem, and start the application again.";
        };
    }
}
