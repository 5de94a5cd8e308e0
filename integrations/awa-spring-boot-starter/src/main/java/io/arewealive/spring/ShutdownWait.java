package io.arewealive.spring;

import io.arewealive.failover.Failover;
import io.arewealive.spi.ApplicationLifecycle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Waits for the tasks that {@link TaskLifecycle} has told to stop. The wait happens in the lifecycle phase in which the
 * web server waits for its requests, so that neither wait delays the other. This bean must not depend on
 * {@code TaskLifecycle}, or Spring would stop this bean first. Thread-safe.
 */
final class ShutdownWait implements SmartLifecycle {
    /**
     * The phase of Spring Boot's graceful web server shutdown. The value is repeated here because Spring Boot 4 has
     * moved the constant.
     */
    private static final int PHASE = DEFAULT_PHASE - 1024;

    private volatile CompletableFuture<?> tasksEnded = CompletableFuture.completedFuture(true);
    private volatile CompletableFuture<?> leaderCallsEnded = CompletableFuture.completedFuture(true);
    private volatile boolean running;

    /** Completes when the shutdown reaches this bean's phase. */
    private volatile CompletableFuture<Boolean> stopping = CompletableFuture.completedFuture(true);

    synchronized void expect(CompletableFuture<?> end) {
        tasksEnded = CompletableFuture.allOf(tasksEnded, end);
    }

    /**
     * Keeps the programmatically registered leader tasks running until {@code end} completes. Stopping these tasks
     * releases their leadership, which a running call of a {@link LeaderOnly} method may still need.
     */
    void handOverAfter(CompletableFuture<?> end) {
        leaderCallsEnded = end;
    }

    /**
     * Stops the programmatically registered jobs and leader tasks. If the context is already stopped, Spring will not
     * call {@link #stop()} again, so this method itself waits for the tasks.
     */
    void finish(Failover failover, Duration stopTimeout, Duration phase) {
        if (failover instanceof ApplicationLifecycle lifecycle) {
            lifecycle.callerShutsDown();
            var threads = new SimpleAsyncTaskExecutor("awa-finish-");
            threads.setDaemon(true);
            expect(CompletableFuture.runAsync(() -> lifecycle.finishJobs(stopTimeout, phase), threads));
            expect(stopping.thenCompose(any -> leaderCallsEnded)
                    .thenRunAsync(() -> lifecycle.finishLeaderTasks(phase), threads));
        }
        if (!running) {
            tasksEnded
                    .copy()
                    .completeOnTimeout(null, phase.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {
        stopping = new CompletableFuture<>();
        running = true;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public void stop() {
        running = false;
        stopping.complete(true);
        tasksEnded.join();
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        stopping.complete(true);
        var unused = tasksEnded.whenComplete((result, failure) -> callback.run());
    }
}
