package io.arewealive.core.consensus.step;

/**
 * The current time, passed to code that must not read a clock.
 *
 * @param nanos monotonic time, for deadlines
 * @param wallMillis milliseconds since 1970, for timestamps that are displayed
 */
public record Now(long nanos, long wallMillis) {}
