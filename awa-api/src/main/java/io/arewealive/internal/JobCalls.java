package io.arewealive.internal;

import io.arewealive.failover.JobInterceptor;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import java.util.List;

/** Prepares the task of a job for its runs. */
public final class JobCalls {

    private JobCalls() {}

    /** Returns a task that runs within the interceptors of the job, and with the context class loader that the calling thread has now. */
    public static JobTask of(String name, JobOptions options, JobTask task) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        JobTask chain = chain(name, options.interceptors(), task);
        return run -> {
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader);
            try {
                chain.run(run);
            } finally {
                thread.setContextClassLoader(before);
            }
        };
    }

    private static JobTask chain(String name, List<JobInterceptor> interceptors, JobTask task) {
        if (interceptors.isEmpty()) {
            return task;
        }
        JobTask next = chain(name, interceptors.subList(1, interceptors.size()), task);
        return run -> interceptors.get(0).intercept(name, run, next);
    }
}
