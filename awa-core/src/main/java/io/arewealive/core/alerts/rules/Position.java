package io.arewealive.core.alerts.rules;

/**
 * How far a receiver is informed.
 *
 * @param epoch the epoch of the cluster when it was informed. In another one, it may know of alerts that the cluster has forgotten
 * @param number the last transition that it has received, or has not asked for
 */
public record Position(long epoch, long number) {

    /** Returns the position of a new receiver, which needs a summary only if alerts are open. */
    public static Position initial(AlertLog log, long epoch) {
        return new Position(log.open().isEmpty() ? epoch : 0, log.last());
    }

    /** Returns whether the log has all later transitions. */
    boolean continuesIn(AlertLog log, long currentEpoch) {
        return epoch == currentEpoch && number >= log.dropped() && number <= log.last();
    }
}
