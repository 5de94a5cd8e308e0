package io.arewealive.core.base.thread;

import java.time.Duration;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An executor that prefers an idle thread, creates a new thread if all are busy, and queues work only when the maximum
 * number of threads is reached.
 *
 * <p>A standard {@link ThreadPoolExecutor} creates all its core threads before it reuses any. Creating a thread costs
 * more than most of the work here, especially on machines with many threads.
 */
public final class ElasticExecutor extends ThreadPoolExecutor {

    private static final Duration IDLE = Duration.ofSeconds(10);

    /**
     * Creates an executor without threads.
     *
     * @param most the maximum number of threads; they exit after 10 s without work
     * @param waiting the maximum number of queued tasks; further tasks are rejected with a {@link
     *     RejectedExecutionException}
     */
    public ElasticExecutor(ThreadFactory threads, int most, int waiting) {
        super(0, most, IDLE.toSeconds(), TimeUnit.SECONDS, new HandoffQueue(), threads, (work, crew) -> {
            if (crew.isShutdown()
                    || crew.getQueue().size() >= waiting
                    || !((HandoffQueue) crew.getQueue()).enqueue(work)) {
                throw new RejectedExecutionException(waiting + " tasks are already waiting, or the executor is closed");
            }
        });
    }

    /** Accepts a task only if a thread is waiting for it; {@link #enqueue} queues any task. */
    private static final class HandoffQueue extends LinkedTransferQueue<Runnable> {

        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable work) {
            return tryTransfer(work);
        }

        boolean enqueue(Runnable work) {
            return super.offer(work);
        }
    }
}
