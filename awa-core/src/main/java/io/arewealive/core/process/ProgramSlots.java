package io.arewealive.core.process;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/** Limits how many programs run at once. Additional callers wait in a bounded FIFO queue. Thread-safe. */
final class ProgramSlots {
    private final Semaphore running;
    /** Counts the callers that are running or waiting. */
    private final Semaphore admitted;

    private final String rejection;

    /**
     * Creates free slots.
     *
     * @param queueSize how many callers may wait; with 0, a caller is rejected if no slot is free
     */
    ProgramSlots(int size, int queueSize) {
        this.running = new Semaphore(size, true);
        this.admitted = new Semaphore(size + queueSize);
        this.rejection =
                size + " programs are already running" + (queueSize == 0 ? "" : ", and " + queueSize + " are waiting");
    }

    /**
     * Waits for a free slot, and takes it.
     *
     * @throws RejectedExecutionException if no slot is free and the queue is full
     */
    void acquire() throws InterruptedException {
        if (!admitted.tryAcquire()) {
            throw new RejectedExecutionException(rejection);
        }
        try {
            running.acquire();
        } catch (InterruptedException e) {
            admitted.release();
            throw e;
        }
    }

    void release() {
        running.release();
        admitted.release();
    }
}
