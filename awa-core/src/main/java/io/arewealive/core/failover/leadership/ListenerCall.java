package io.arewealive.core.failover.leadership;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** A call to an application listener that is in progress on the thread that created this object. Not thread-safe. */
final class ListenerCall {

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    private final Thread thread = Thread.currentThread();
    private final long beginNanos;
    private long reportedNanos;

    ListenerCall(long nowNanos) {
        this.beginNanos = nowNanos;
        this.reportedNanos = nowNanos;
    }

    /** Returns an exception with the stack trace of the blocked call, at most once per {@link #REPORT_INTERVAL}. */
    Optional<TimeoutException> takeReport(long nowNanos) {
        if (nowNanos - reportedNanos < REPORT_INTERVAL.toNanos()) {
            return Optional.empty();
        }
        reportedNanos = nowNanos;
        var report = new TimeoutException(
                "it has not returned for "
                        + Duration.ofNanos(nowNanos - beginNanos).toSeconds()
                        + " s; this node is the leader, but cannot start the tasks and hooks of that leadership until the listener returns");
        report.setStackTrace(thread.getStackTrace());
        return Optional.of(report);
    }

    /**
     * Interrupts the listener's thread. Does nothing if called on that thread, which happens when the listener itself
     * closes the node.
     */
    void interrupt() {
        if (!thread.equals(Thread.currentThread())) {
            thread.interrupt();
        }
    }
}
