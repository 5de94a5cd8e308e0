package io.arewealive.internal.history;

/**
 * A period in which a node was not online.
 *
 * @param span the period
 * @param over false if the outage is still ongoing
 * @param reason the cause
 */
public record Outage(Span span, boolean over, String reason) {}
