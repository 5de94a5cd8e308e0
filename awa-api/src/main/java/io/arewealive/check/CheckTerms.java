package io.arewealive.check;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Options of a check run.
 *
 * @param nodes the names of the target nodes; empty for all
 * @param repairs whether to run the {@code action} of a failed check on nodes that allow it
 * @param patience how long to wait for results; 1 ms to 1 h
 * @param lifetime how long a node that was disconnected still runs the checks when it returns; 1 s to 24 h, raised to
 *     {@code patience} if shorter. Zero: not at all
 * @param seal an operator's signature, for nodes that require one
 */
public record CheckTerms(
        List<String> nodes, boolean repairs, Duration patience, Duration lifetime, Optional<CheckSeal> seal) {

    private static final Duration MAX_PATIENCE = Duration.ofHours(1);
    private static final Duration MAX_LIFETIME = Duration.ofHours(24);

    /** All nodes, with repairs. */
    public static final CheckTerms ALL =
            new CheckTerms(List.of(), true, Duration.ofSeconds(30), Duration.ofMinutes(10), Optional.empty());

    /** Copies the list. */
    public CheckTerms {
        nodes = List.copyOf(nodes);
        if (patience.toMillis() < 1 || patience.compareTo(MAX_PATIENCE) > 0) {
            throw new IllegalArgumentException("the time to wait for results must lie between 1ms and 1h");
        }
        if (!lifetime.isZero() && (lifetime.toMillis() < 1_000 || lifetime.compareTo(MAX_LIFETIME) > 0)) {
            throw new IllegalArgumentException("the lifetime must be 0 or lie between 1s and 24h");
        }
    }

    /** Returns how long the request is valid: the longer of {@code patience} and {@code lifetime}. */
    public Duration validity() {
        return lifetime.compareTo(patience) > 0 ? lifetime : patience;
    }

    /** Returns how long to wait for results. */
    public Duration timeout() {
        return patience;
    }

    /** @deprecated Use {@link #timeout}. */
    @Deprecated
    @Override
    public Duration patience() {
        return patience;
    }

    /** Returns an operator's signature, for nodes that require one. */
    public Optional<CheckSeal> signature() {
        return seal;
    }

    /** @deprecated Use {@link #signature}. */
    @Deprecated
    @Override
    public Optional<CheckSeal> seal() {
        return seal;
    }
}
