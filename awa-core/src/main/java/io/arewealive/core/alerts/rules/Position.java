package io.arewealive.core.alerts.rules;

/**
 * A receiver's delivery position in its {@link Backlog}.
 *
 * @param epoch the cluster epoch at the last delivery. If the epoch has changed since, the receiver may know of alerts
 *     that the cluster has forgotten
 * @param number the last entry that was delivered to the receiver, or skipped because the receiver does not want it
 */
public record Position(long epoch, long number) {}
