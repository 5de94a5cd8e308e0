package io.arewealive.core.consensus.step;

/**
 * The current time, passed to code that must not read a clock.
 *
 * @param nanos monotonic time, for deadlines
 * @param wallMillis wall-clock time in milliseconds since 1970, for timestamps, maintenance windows and the lower bound
 *     of fencing tokens
 */
public record Now(long nanos, long wallMillis) {}
