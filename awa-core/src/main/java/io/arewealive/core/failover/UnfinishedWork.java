package io.arewealive.core.failover;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.lease.rules.ShorterLease;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The names of the leaderships, jobs and locks whose work is still running when the node closes.
 *
 * @param locks the locks of {@code tryRun} calls
 */
record UnfinishedWork(List<String> leaderships, List<String> jobs, List<String> locks) {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(250);
    private static final int MAX_NAMED = 5;

    /**
     * Shortens a lease if the key is still bound to that lease. A failed write is ignored: the only consequence is that
     * the next holder must wait for the original lease to expire.
     */
    static void shorten(String key, ShorterLease lease, ControllerContext context) {
        context.records()
                .snapshot()
                .entry(key)
                .filter(entry -> entry.lease() == lease.token())
                .map(entry -> new Command.ChangeLease(
                        key, entry.revision(), lease.timeToLive().toMillis()))
                .ifPresent(change -> context.store().submit(change, WRITE_TIMEOUT, outcome -> {}));
    }

    /** Logs a warning for each piece of unfinished work, and publishes a single event if there is a quorum. */
    void report(String node, ControllerContext context) throws InterruptedException {
        List<String> all = new ArrayList<>();
        leaderships.forEach(name -> all.add("a task or listener of " + name));
        jobs.forEach(name -> all.add("a run of the job " + name));
        locks.forEach(name -> all.add("the task of the lock " + name));
        all.forEach(work -> LOG.warn(
                "node={} closes while {} is still running; another node may start the same task when the lease has expired",
                node,
                work));
        if (all.isEmpty() || !context.hasQuorum()) {
            return;
        }
        String named = String.join(", ", all.subList(0, Math.min(all.size(), MAX_NAMED)))
                + (all.size() > MAX_NAMED ? " and other work" : "");
        var written = new CountDownLatch(1);
        var event = new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.WARNING,
                node,
                node + " closes with unfinished work: " + named,
                Map.of("unfinished", named));
        context.store().submit(Command.WriteAndPublish.of(event), WRITE_TIMEOUT, outcome -> written.countDown());
        boolean unused = written.await(WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
