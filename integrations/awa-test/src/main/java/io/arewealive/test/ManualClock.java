package io.arewealive.test;

import java.time.Instant;
import java.time.InstantSource;
import java.util.TreeSet;

/** A clock that moves only on request, and the timers that wait for it. Any thread may read the time; all else needs the node's monitor. */
final class ManualClock implements InstantSource {

    private final TreeSet<Timer> timers = new TreeSet<>();
    private volatile Instant now;
    private long lastTimer;

    /** An action that waits for a time. Timers for the same time run in the order of their creation. */
    record Timer(Instant time, long number, Runnable action) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            int order = time.compareTo(other.time);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    ManualClock(Instant start) {
        this.now = start;
    }

    @Override
    public Instant instant() {
        return now;
    }

    Timer at(Instant time, Runnable action) {
        var timer = new Timer(time, ++lastTimer, action);
        timers.add(timer);
        return timer;
    }

    void cancel(Timer timer) {
        timers.remove(timer);
    }

    /** Moves to the next timer and runs it. If none is due up to the target, moves to the target and returns false. */
    boolean stepTowards(Instant target) {
        if (timers.isEmpty() || timers.first().time().isAfter(target)) {
            moveTo(target);
            return false;
        }
        Timer next = timers.first();
        timers.remove(next);
        moveTo(next.time());
        next.action().run();
        return true;
    }

    /** A job may have advanced the clock beyond the target of the call that runs it. */
    private void moveTo(Instant time) {
        if (time.isAfter(now)) {
            now = time;
        }
    }
}
