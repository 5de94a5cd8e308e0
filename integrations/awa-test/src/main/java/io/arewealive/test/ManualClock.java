package io.arewealive.test;

import java.time.Instant;
import java.time.InstantSource;
import java.util.TreeSet;

/**
 * A clock that moves only on request, together with its timers. Any thread may read the time; all other methods require
 * the node's monitor.
 */
final class ManualClock implements InstantSource {

    private final TreeSet<Timer> timers = new TreeSet<>();
    private volatile Instant now;
    private long lastTimer;

    /** An action that is scheduled for a point in time. Timers with the same time run in creation order. */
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

    /**
     * Advances the clock to the next timer, runs that timer, and returns true. If no timer is due by the target time,
     * advances to the target and returns false.
     */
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

    /**
     * Moves the clock forward to the given time, and does nothing if the clock is already past it. That can happen if a
     * job runs while the test advances the clock, and the job itself advances the clock further.
     */
    private void moveTo(Instant time) {
        if (time.isAfter(now)) {
            now = time;
        }
    }
}
