package io.arewealive.core.base.thread;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An executor that rejects a task if no thread can be created for the task. The task is rejected in the same way as
 * when the executor is full, so the caller does not fail with an {@link OutOfMemoryError}.
 */
public class RejectingExecutor extends ThreadPoolExecutor {

    /**
     * Creates an executor with the same parameters as {@link ThreadPoolExecutor}.
     *
     * @param idle the time after which idle threads exit, core threads included; zero if core threads never exit
     */
    public RejectingExecutor(
            ThreadFactory threads,
            int least,
            int most,
            Duration idle,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler full) {
        super(least, most, idle.toMillis(), TimeUnit.MILLISECONDS, queue, threads, full);
        allowCoreThreadTimeOut(!idle.isZero());
    }

    @Override
    public void execute(Runnable work) {
        try {
            super.execute(work);
        } catch (OutOfMemoryError e) { // the operating system allows no more threads
            getRejectedExecutionHandler().rejectedExecution(work, this);
        }
    }
}
