package io.arewealive.spring;

import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/**
 * Waits for the tasks that {@link TaskLifecycle} has begun to stop, in the phase in which the web server waits for its requests. Neither delays the
 * other then. It must not depend on that bean, or Spring would stop it first. Thread-safe.
 */
final class ShutdownWait implements SmartLifecycle {
    /** That of Spring Boot's graceful shutdown, whose constant has moved in version 4. */
    private static final int PHASE = DEFAULT_PHASE - 1024;

    private volatile CompletableFuture<?> tasksEnded = CompletableFuture.completedFuture(true);
    private volatile boolean running;

    synchronized void expect(CompletableFuture<?> end) {
        tasksEnded = CompletableFuture.allOf(tasksEnded, end);
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public void stop() {
        running = false;
        tasksEnded.join();
    }

    @Override
    public void stop(Runnable callback) {
        running = false;
        var unused = tasksEnded.whenComplete((result, failure) -> callback.run());
    }
}
