package io.arewealive.failover;

/**
 * Wraps each run of a job, for example to add a trace, a timer or a logging context. It is called on the run's thread.
 *
 * <pre>{@code
 * JobOptions options = JobOptions.DEFAULT.withInterceptor((job, run, next) -> {
 *     System.out.println(job + ": attempt " + run.attempt());
 *     next.run(run);
 * });
 * }</pre>
 *
 * @see JobOptions#withInterceptor
 */
@FunctionalInterface
public interface JobInterceptor {

    /**
     * Handles one attempt. This method is called concurrently for runs of different jobs. If it returns normally, the
     * run counts as successful.
     *
     * @param job the name of the job
     * @param next the remaining interceptors and the task; call {@code next.run(run)} once, on this thread
     * @throws Exception if the run failed
     */
    void intercept(String job, JobRun run, JobTask next) throws Exception;
}
