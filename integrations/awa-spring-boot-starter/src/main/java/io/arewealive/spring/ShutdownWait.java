package io.arewealive.spring;

import io.arewealive.failover.Failover;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Waits for the tasks that {@link TaskLifecycle} has begun to stop, in the phase in which the web server waits for its requests. Neither delays the
 * other then. It must not depend on that bean, or Spring would stop it first. Thread-safe.
 */
final class ShutdownWait implements SmartLifecycle {
    /** That of Spring Boot's graceful shutdown, whose constant has moved in version 4. */
    private static final int PHASE = DEFAULT_PHASE - 1024;

    private volatile CompletableFuture<?> tasksEnded = CompletableFuture.completedFuture(true);
    private volatile CompletableFuture<?> leaderCallsEnded = CompletableFuture.completedFuture(true);
    private volatile boolean running;

    /** Completes when this phase begins. */
    private volatile CompletableFuture<Boolean> stopping = CompletableFuture.completedFuture(true);

    synchronized void expect(CompletableFuture<?> end) {
        tasksEnded = CompletableFuture.allOf(tasksEnded, end);
    }

    /** Delays the end of leader tasks in code, whose leadership a running call of a {@link LeaderOnly} method may share. */
    void handOverAfter(CompletableFuture<?> end) {
        leaderCallsEnded = end;
    }

    /** Ends the jobs and leader tasks that were registered in code. Spring does not stop a stopped context again, so this method waits then. */
    void finish(Failover failover, Duration stopTimeout, Duration phase) {
        failover.callerShutsDown();
        var threads = new SimpleAsyncTaskExecutor("awa-finish-");
        threads.setDaemon(true);
        expect(CompletableFuture.runAsync(() -> failover.finishJobs(stopTimeout, phase), threads));
        expect(stopping.thenCompose(any -> leaderCallsEnded)
                .thenRunAsync(() -> failover.finishLeaderTasks(phase), threads));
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
