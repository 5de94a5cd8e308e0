package io.arewealive.internal;

import io.arewealive.failover.JobInterceptor;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import java.util.List;

/** Wraps the task of a job with its interceptors and context class loader. */
public final class JobCalls {

    private JobCalls() {}

    /**
     * Returns a task that runs inside the job's interceptors, using the current context class loader of the calling
     * thread.
     */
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
