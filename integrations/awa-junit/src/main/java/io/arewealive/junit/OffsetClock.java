package io.arewealive.junit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The wall clock of all nodes. The clock runs in real time, and the test can make it jump. Thread-safe. */
final class OffsetClock implements InstantSource {

    private volatile Duration offset = Duration.ZERO;

    @Override
    public Instant instant() {
        return Instant.now().plus(offset);
    }

    synchronized void set(Instant time) {
        offset = Duration.between(Instant.now(), time);
    }

    synchronized void advance(Duration time) {
        offset = offset.plus(time);
    }
}
