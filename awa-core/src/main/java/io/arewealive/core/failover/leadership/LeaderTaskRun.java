package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.LeaderTask;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs a task while this node is the leader. After a loss of the leadership, this listener interrupts the task and
 * waits for it to finish. A task that ignores the interrupt therefore prevents this node from becoming the leader
 * again.
 */
final class LeaderTaskRun implements StoppableListener {

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int MAX_FAILURE_LENGTH = 120;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration INITIAL_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

    private final String name;
    private final LeaderTask task;
    private final Threads threads;
    private final Participation participation;
    private final AtomicLong failureCount = new AtomicLong();
    private volatile Optional<Thread> running = Optional.empty();
    private boolean isLeader;
    private volatile Duration retryDelay = INITIAL_RETRY_DELAY;

    LeaderTaskRun(Participation participation, LeaderTask task, Threads threads) {
        this.participation = participation;
        this.name = participation.name();
        this.task = task;
        this.threads = threads;
    }

    @Override
    public synchronized void leadershipChanging(long token, Optional<LeaderRecord> holder) {
        isLeader = token != 0;
        if (!isLeader) {
            running.ifPresent(Thread::interrupt);
        }
    }

    @Override
    public void changed(boolean leads, long token) {
        if (leads) {
            start(token);
        } else {
            running.ifPresent(this::await);
            running = Optional.empty();
        }
    }

    /** Starts the task's thread, unless the leadership was lost while earlier listeners were being called. */
    private synchronized void start(long token) {
        if (isLeader) {
            Thread thread = threads.single(
                    "awa-task-" + threads.node() + "-" + name, () -> participation.runTask(() -> run(token)));
            running = Optional.of(thread);
            thread.start();
        }
    }

    /** Returns true if the task triggered the shutdown, and therefore cannot finish before the shutdown is complete. */
    boolean isWaitingForShutdown() {
        return running.filter(Threads::isWaitingForShutdown).isPresent();
    }

    private void await(Thread thread) {
        try {
            thread.join(STOP_TIMEOUT.toMillis());
            if (thread.isAlive()) {
                LOG.warn(
                        "node={} the task of {} is still running {} s after its interruption; the next leader waits for the task as long as this node renews its lease",
                        threads.node(),
                        name,
                        STOP_TIMEOUT.toSeconds());
            }
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(long token) {
        long startNanos = threads.nowNanos();
        try {
            runTask(token, startNanos);
            if (!hasLeadershipEnded()) {
                checkReturn(token);
            }
            retryDelay = INITIAL_RETRY_DELAY;
        } catch (Throwable e) {
            if (!hasLeadershipEnded()) {
                failed(e, Duration.ofNanos(threads.nowNanos() - startNanos));
            } else if (!(e instanceof InterruptedException)) {
                LOG.info("node={} the task of {} has stopped with {}", threads.node(), name, e.toString());
            }
        }
    }

    /**
     * Runs the task, and resets the backoff if the task ran for at least a minute, even if a leader change stopped it.
     * An endless task never returns successfully, so its backoff would otherwise not be reset.
     */
    private void runTask(long token, long startNanos) throws Exception {
        try {
            task.run(token);
        } finally {
            if (threads.nowNanos() - startNanos >= MAX_RETRY_DELAY.toNanos()) {
                retryDelay = INITIAL_RETRY_DELAY;
            }
        }
    }

    private void failed(Throwable failure, Duration ranFor) {
        Duration pause = retryDelay;
        retryDelay = Backoff.next(pause, MAX_RETRY_DELAY);
        participation.taskFailed(describe(failure), ranFor, pause);
        long times = failureCount.incrementAndGet();
        if (pause.equals(INITIAL_RETRY_DELAY)
                || Long.bitCount(times) == 1) { // the first failure of a series, and the 2nd, 4th, 8th, …
            LOG.warn(
                    "node={} the task of {} failed and is restarted, here or on another node; times so far: {}",
                    threads.node(),
                    name,
                    times,
                    failure);
        }
    }

    /**
     * Handles a task that returned while this node is still the leader. The task may be complete, or it may have
     * wrongly concluded that the leadership was lost.
     */
    private void checkReturn(long token) throws InterruptedException {
        if (participation.hasLapsed(token)) {
            participation.resign();
        } else if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedException(
                    "the task returned after an interruption, but this node is still the leader");
        } else if (Threads.interruptions() > 0) {
            LOG.warn(
                    "node={} the task of {} has returned after an interruption, and counts as complete while this node stays the leader;"
                            + " to have it restarted, let it throw the InterruptedException",
                    threads.node(),
                    name);
        }
    }

    /** Returns a short, non-empty description of a failure, which can be stored in a record unchanged. */
    private static String describe(Throwable failure) {
        try {
            String text = ForeignText.messageOf(failure, MAX_FAILURE_LENGTH)
                    .replaceAll("[\\p{Cc}\\p{Cs}]", " ")
                    .strip();
            return text.isEmpty() ? failure.getClass().getName() : text;
        } catch (RuntimeException e) {
            return failure.getClass().getName();
        }
    }

    /**
     * Returns true if the leadership was lost or closed. An interruption does not prove this, because the application,
     * a library or a lost lock may also interrupt the task.
     */
    private synchronized boolean hasLeadershipEnded() {
        return !isLeader || participation.isClosed();
    }
}
