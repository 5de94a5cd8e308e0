package io.arewealive.failover;

/**
 * Surrounds each run of a job on its thread, for example with a trace, a timer or a logging context.
 *
 * @see JobOptions#withInterceptor
 */
@FunctionalInterface
public interface JobInterceptor {

    /**
     * Handles one attempt. Runs of different jobs call this concurrently.
     *
     * @param job the name of the job
     * @param next the further interceptors and the task; call {@code next.run(run)} once, on this thread
     * @throws Exception if the run has failed. It counts as done if this method returns
     */
    void intercept(String job, JobRun run, JobTask next) throws Exception;
}
