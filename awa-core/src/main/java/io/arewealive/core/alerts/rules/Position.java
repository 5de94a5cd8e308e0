package io.arewealive.core.alerts.rules;

/**
 * How far a receiver is informed.
 *
 * @param epoch the epoch of the cluster when it was informed. In another one, it may know of alerts that the cluster has forgotten
 * @param number the last entry of its {@link Backlog} that it has received, or has not asked for
 */
public record Position(long epoch, long number) {}
