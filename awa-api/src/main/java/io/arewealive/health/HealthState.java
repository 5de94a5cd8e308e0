package io.arewealive.health;

import io.arewealive.internal.show.Words;

/** The result of a health check, or the combined health of a node. */
public enum HealthState {
    /** It works. */
    UP,
    /** It works with limitations. This raises a warning, but never moves traffic or work. */
    DEGRADED,
    /** It does not work. */
    DOWN,
    /** There is no current result. */
    UNKNOWN;

    /** Returns whether this state is {@link #UP} or {@link #DEGRADED}. */
    public boolean isWorking() {
        return this == UP || this == DEGRADED;
    }

    /** Returns whether this state is {@link #DEGRADED} or {@link #DOWN}. */
    public boolean isFailing() {
        return this == DEGRADED || this == DOWN;
    }

    /** Returns the state as a word, such as {@code up}. */
    public String word() {
        return Words.of(this);
    }
}
