package io.arewealive.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;

/**
 * Operates scheduled jobs from any node. {@link Failover#schedule} registers them, and {@code status().jobs()} has their state. Thread-safe.
 *
 * <p>The methods return when the request is recorded in the cluster; those without a timeout wait up to 10 s for that. A request that is not
 * possible is refused with {@link io.arewealive.command.Refusal#INVALID} and the reason. A job that this node has just registered can be operated
 * at once.
 */
public interface Jobs extends Repeatable {
    /** Applies an operation to the job with this name. */
    Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout);

    /** Runs a job once, even if it is paused. The run waits for one that is in progress; requests that wait are combined. */
    default Outcome runNow(String name) {
        return change(JobOperation.RUN_NOW, name);
    }

    /** Starts no further scheduled run of a job. One that is in progress continues. */
    default Outcome pause(String name) {
        return change(JobOperation.PAUSE, name);
    }

    /** Ends a pause. Its due times count as missed. */
    default Outcome resume(String name) {
        return change(JobOperation.RESUME, name);
    }

    /** Deletes a job that no online instance has, with its runs. */
    default Outcome forget(String name) {
        return change(JobOperation.FORGET, name);
    }

    private Outcome change(JobOperation operation, String name) {
        return change(newCommandId(), operation, name, Duration.ofSeconds(10));
    }
}
