package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.failover.Takeover;
import io.arewealive.spi.Attendance;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The state of a driver in another process, which polls this node and reports its status. Thread-safe. */
final class RemoteHookSession implements StoppableListener {

    /**
     * The problem text for a driver that has stopped polling. The leadership is not released, because the driver's work
     * may still be running.
     */
    static final String NOT_POLLING =
            "its process has exited or hangs, and the work that it started may still be running, so no other node takes over; start the driver there again";

    /** A driver that has not polled for longer than this is assumed to have exited or to be hanging. */
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);

    private static final long POLL_MILLIS = 100;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final String name;
    private final String leadership;
    private final String node;
    private final Duration stop;
    private final String exitProofDigest;
    private final LongSupplier nanos;
    private Optional<Takeover> takeover = Optional.empty();
    private DriverStatus lastStatus;
    private long lastRequestNanos;
    private long grantedUntilNanos;

    /**
     * Creates a session at the first request of a driver.
     *
     * @param node the name of the node that the driver polls
     * @param stop how long the driver may take to stop
     * @param seal the exit proof digest that marks a lease as allowing for the driver's stop time. The driver is
     *     started only if the holder record contains this digest
     */
    RemoteHookSession(DriverStatus how, String node, Duration stop, String seal, LongSupplier nanos) {
        this.name = how.name();
        this.leadership = how.leadership();
        this.node = node;
        this.stop = stop;
        this.exitProofDigest = seal;
        this.nanos = nanos;
        this.lastStatus = how;
        this.lastRequestNanos = nanos.getAsLong();
        this.grantedUntilNanos = lastRequestNanos;
    }

    boolean isOf(String other, Duration otherStop) {
        return leadership.equals(other) && stop.equals(otherStop);
    }

    @Override
    public Optional<String> hook() {
        return Optional.of(name);
    }

    Duration stop() {
        return stop;
    }

    @Override
    public synchronized void leadershipChanging(long token, Optional<LeaderRecord> holder) {
        takeover = holder.filter(now -> now.exitProofDigest().equals(exitProofDigest))
                .map(now -> new Takeover(leadership, now.name(), token, now.since(), now.before(), now.why()));
        notifyAll();
    }

    /**
     * After a loss of the leadership, waits until the driver has stopped. Each response to a poll tells the driver how
     * long it may keep working. A driver that has stopped polling is assumed to have stopped once that time has
     * elapsed.
     */
    @Override
    public synchronized void changed(boolean leads, long token) {
        try {
            while (!leads && takeover.isEmpty() && mayAct()) {
                wait(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean mayAct() {
        boolean isStopped = lastStatus.state() == DriverState.STOPPED;
        return !isStopped && (nanos.getAsLong() - grantedUntilNanos < 0 || !hasStoppedPolling());
    }

    synchronized boolean hasStoppedPolling() {
        return nanos.getAsLong() - lastRequestNanos > POLL_TIMEOUT.toNanos();
    }

    /**
     * Waits for a change that the driver has not seen yet, and returns the response to its poll.
     *
     * @param left returns how much longer this node is certain to be the leader
     */
    synchronized Attendance respond(DriverStatus said, Duration wait, Supplier<Duration> left)
            throws InterruptedException {
        lastStatus = said;
        long began = nanos.getAsLong();
        lastRequestNanos = began;
        notifyAll();
        long known = said.token().orElse(0);
        while (token() == known && nanos.getAsLong() - began < wait.toNanos()) {
            long more = (wait.toNanos() - (nanos.getAsLong() - began)) / NANOS_PER_MILLI;
            wait(Math.min(POLL_MILLIS, Math.max(1, more)));
        }
        lastRequestNanos = nanos.getAsLong();
        Duration valid = left.get();
        boolean leads = token() != 0 && !valid.isZero();
        grantedUntilNanos = leads ? lastRequestNanos + valid.toNanos() : grantedUntilNanos;
        return new Attendance(
                node,
                leads ? takeover : Optional.empty(),
                leads ? valid : Duration.ZERO,
                Duration.ofNanos(lastRequestNanos - began));
    }

    private long token() {
        return takeover.map(Takeover::token).orElse(0L);
    }

    /** Returns the last reported status, with a problem if the driver has stopped polling. */
    synchronized DriverStatus status() {
        return hasStoppedPolling()
                ? new DriverStatus(
                        lastStatus.name(),
                        lastStatus.leadership(),
                        lastStatus.state(),
                        lastStatus.token(),
                        lastStatus.since(),
                        Optional.of(NOT_POLLING))
                : lastStatus;
    }
}
