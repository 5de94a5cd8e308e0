package io.arewealive.test;

import io.arewealive.failover.LeaderTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one leader task while this node is the leader. Callers must hold the node's monitor. */
final class LeaderTaskRunner {

    private static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

    private final String name;
    private final LeaderTask task;
    private final NodeContext node;
    private final TaskThreads threads;
    private final Consumer<Duration> resign;
    private Optional<Thread> thread = Optional.empty();
    private long currentToken;
    private Instant started = Instant.MIN;
    private Duration retryDelay = FIRST_RETRY_DELAY;

    /**
     * Creates a runner whose task has not started yet.
     *
     * @param resign gives up the leadership for the given duration
     */
    LeaderTaskRunner(String name, LeaderTask task, NodeContext node, TaskThreads threads, Consumer<Duration> resign) {
        this.name = name;
        this.task = task;
        this.node = node;
        this.threads = threads;
        this.resign = resign;
    }

    /** Starts the task with this fencing token, or interrupts it if the token is 0. */
    void setToken(long token) {
        forgetFailuresAfterLongRun();
        started = node.clock.instant();
        currentToken = token;
        Optional<Thread> previous = thread;
        if (token != 0) {
            thread = Optional.of(threads.start(name, () -> run(token, previous)));
        } else if (previous.isPresent()) {
            threads.expectEnd(previous.get());
            threads.stop(previous.get());
        }
    }

    private void run(long token, Optional<Thread> previous) {
        try {
            if (previous.isPresent()) {
                // Wait for the previous run of the task here, because Leadership.resign does not wait for the task to
                // return.
                TaskThreads.join(previous.get());
            }
            task.run(token);
            if (Thread.currentThread().isInterrupted() && node.read(() -> token == currentToken)) {
                throw new InterruptedException(
                        "the task returned after an interruption, but this node is still the leader");
            }
            node.change(() -> retryDelay = FIRST_RETRY_DELAY);
        } catch (Throwable e) {
            if (node.read(() -> token == currentToken)) {
                node.failed("the task of " + name, e);
                node.change(() -> retryLater(token));
            }
        }
    }

    private void retryLater(long token) {
        if (token == currentToken) {
            forgetFailuresAfterLongRun();
            resign.accept(retryDelay);
            // Resigning has interrupted this thread. Clear the interrupt, because this thread calls the listeners next.
            Thread.interrupted();
            Duration doubled = retryDelay.multipliedBy(2);
            retryDelay = doubled.compareTo(MAX_RETRY_DELAY) < 0 ? doubled : MAX_RETRY_DELAY;
        }
    }

    private void forgetFailuresAfterLongRun() {
        if (currentToken != 0 && !node.clock.instant().isBefore(started.plus(MAX_RETRY_DELAY))) {
            retryDelay = FIRST_RETRY_DELAY;
        }
    }
}
