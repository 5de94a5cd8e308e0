package io.arewealive.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;

/**
 * Triggers, pauses, resumes and deletes scheduled jobs from any node. To register a job, use {@link Failover#schedule}. To read the state
 * of jobs, use {@code status().jobs()}.
 *
 * <pre>{@code
 * awa.jobs().pause("report").orElseThrow();
 * awa.jobs().runNow("report").orElseThrow();
 * }</pre>
 *
 * <p>Each method returns once the cluster has recorded the request. Methods without a timeout parameter wait up to 10 s. A request that
 * cannot be carried out is refused with {@link io.arewealive.command.Refusal#INVALID} and the reason. You can call these methods
 * immediately after registering a job on this node.
 *
 * <p>Implementations are thread-safe.
 */
public interface Jobs extends Repeatable {
    /** Applies an operation to the job with this name. */
    Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout);

    /**
     * Triggers one run of a job, even if the job is paused. If a run is in progress, the new run waits for it. Several
     * waiting requests are combined into one run.
     */
    default Outcome runNow(String name) {
        return change(JobOperation.RUN_NOW, name);
    }

    /** Pauses a job, so that no further scheduled run starts. A run in progress continues. */
    default Outcome pause(String name) {
        return change(JobOperation.PAUSE, name);
    }

    /** Resumes a paused job. Runs that were scheduled during the pause count as missed. */
    default Outcome resume(String name) {
        return change(JobOperation.RESUME, name);
    }

    /** Deletes a job and its run history. The job must not be registered on any online instance. */
    default Outcome forget(String name) {
        return change(JobOperation.FORGET, name);
    }

    private Outcome change(JobOperation operation, String name) {
        return change(newCommandId(), operation, name, Duration.ofSeconds(10));
    }
}
