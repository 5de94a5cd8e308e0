package io.arewealive.core.consensus.step;

/**
 * Identifies the tie-breaker that a node is configured with. A tie-breaker is a store outside a two-node cluster that
 * records which node may continue without the other.
 *
 * @param mark 0 if no tie-breaker is configured, 1 if it is currently unreachable, otherwise the random number that
 *     identifies it. Two nodes with the same random number use the same tie-breaker
 */
public record TieBreakerPlace(long mark) {

    /** No tie-breaker is configured. */
    public static final TieBreakerPlace NONE = new TieBreakerPlace(0);

    /** The tie-breaker cannot be reached at present. */
    public static final TieBreakerPlace AWAY = new TieBreakerPlace(1);

    /** Returns whether a tie-breaker is configured. */
    public boolean isGiven() {
        return mark != NONE.mark;
    }

    /** Returns whether the tie-breaker is configured and can be reached. */
    public boolean isReached() {
        return isGiven() && mark != AWAY.mark;
    }
}
