package io.arewealive.check;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Options of a check run.
 *
 * @param nodes the names of the target nodes; empty for all
 * @param repairs whether to run the {@code action} of a failed check on nodes that allow it
 * @param timeout how long to wait for results; 1 ms to 1 h
 * @param lifetime how long a node that was disconnected still runs the checks when it returns; 1 s to 24 h, raised to
 *     {@code timeout} if shorter. Zero: not at all
 * @param signature an operator's signature, for nodes that require one
 */
public record CheckTerms(
        List<String> nodes, boolean repairs, Duration timeout, Duration lifetime, Optional<CheckSeal> signature) {

    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);
    private static final Duration MAX_LIFETIME = Duration.ofHours(24);

    /** All nodes, with repairs. */
    public static final CheckTerms ALL =
            new CheckTerms(List.of(), true, Duration.ofSeconds(30), Duration.ofMinutes(10), Optional.empty());

    /** Copies the list. */
    public CheckTerms {
        nodes = List.copyOf(nodes);
        if (timeout.toMillis() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException("the time to wait for results must lie between 1ms and 1h");
        }
        if (!lifetime.isZero() && (lifetime.toMillis() < 1_000 || lifetime.compareTo(MAX_LIFETIME) > 0)) {
            throw new IllegalArgumentException("the lifetime must be 0 or lie between 1s and 24h");
        }
    }

    /** Returns how long the request is valid: the longer of {@code timeout} and {@code lifetime}. */
    public Duration validity() {
        return lifetime.compareTo(timeout) > 0 ? lifetime : timeout;
    }
}
