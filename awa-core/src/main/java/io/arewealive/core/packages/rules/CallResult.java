package io.arewealive.core.packages.rules;

import java.util.Optional;

/**
 * The result of a {@link PackageDecision.Call}.
 *
 * @param message what went wrong, for operators; empty after a success
 */
public record CallResult(Kind kind, String message) {
    public static final CallResult OK = new CallResult(Kind.OK, "");

    /** Limits the message length, because the message is stored and ends with the output of a script. */
    private static final int MAX_MESSAGE = 1_000;

    public enum Kind {
        OK,
        /**
         * One of three findings: a check has found a fault that does not warrant a stop; a probe could not run the
         * status command; or a {@linkplain PackageDecision.FindStray search for a stray run} has found the package
         * running.
         */
        IMPAIRED,
        /** The status command of a probe has said neither that the package runs nor that it is stopped. */
        INCONCLUSIVE,
        FAILED,
        /** This host cannot run the package. As the result of a probe, this also means that the package is stopped. */
        UNFIT,
        /**
         * The run ended without a failure of the package: the stop supervisor stopped it because its permission was
         * extended too late, or an adoption found the package stopped.
         */
        SUPERSEDED
    }

    public CallResult {
        message = message.length() <= MAX_MESSAGE ? message : message.substring(0, MAX_MESSAGE) + "…";
    }

    public static CallResult impaired(String message) {
        return new CallResult(Kind.IMPAIRED, message);
    }

    public static CallResult failed(String message) {
        return new CallResult(Kind.FAILED, message);
    }

    boolean isOk() {
        return kind == Kind.OK;
    }

    Optional<String> problem() {
        return isOk() ? Optional.empty() : Optional.of(message);
    }
}
