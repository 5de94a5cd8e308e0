package io.arewealive.core.simulation;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs blocking code in virtual time. Either this thread or that of the simulation runs, never both, so a seed still determines everything. */
public final class SimThread extends Thread {
    private final SimProcess process;
    private final Runnable body;
    private final Semaphore ownTurn = new Semaphore(0);
    private final Semaphore simulationTurn = new Semaphore(0);
    private CompletableFuture<Boolean> interruption = new CompletableFuture<>();
    private Optional<Throwable> failure = Optional.empty();
    private boolean hasEnded;

    /** Unwinds the stack at the end of a simulation. */
    private static final class End extends Error {
        private static final long serialVersionUID = 1;
    }

    SimThread(SimProcess process, Runnable body) {
        this.process = process;
        this.body = body;
        setDaemon(true);
    }

    public static SimThread current() {
        return (SimThread) currentThread();
    }

    @Override
    public void run() {
        try {
            ownTurn.acquireUninterruptibly();
            body.run();
        } catch (RuntimeException | Error e) {
            failure = Optional.<Throwable>of(e).filter(any -> !hasEnded);
        } finally {
            hasEnded = true;
            simulationTurn.release();
        }
    }

    /** Lets this thread run until it waits. */
    void proceed() {
        ownTurn.release();
        simulationTurn.acquireUninterruptibly();
        if (failure.isPresent()) {
            throw new AssertionError(failure.get().getMessage(), failure.get());
        }
    }

    void end() {
        if (!hasEnded) {
            hasEnded = true;
            proceed();
        }
    }

    /** Returns whether the future has completed in time. */
    public boolean await(CompletableFuture<?> future, long nanos) {
        var isResumed = new AtomicBoolean();
        Runnable resume = () -> {
            if (!isResumed.getAndSet(true)) {
                proceed();
            }
        };
        var unused = future.thenRun(() -> process.after(0, resume));
        process.after(nanos, resume);
        simulationTurn.release();
        ownTurn.acquireUninterruptibly();
        if (hasEnded) {
            throw new End();
        }
        return future.isDone();
    }

    /** Lets time pass. Returns whether an interruption has ended that. */
    public boolean pass(long nanos) {
        boolean isInterrupted = await(interruption, nanos);
        interruption = new CompletableFuture<>();
        return isInterrupted;
    }

    @Override
    public void interrupt() {
        interruption.complete(true);
    }
}
