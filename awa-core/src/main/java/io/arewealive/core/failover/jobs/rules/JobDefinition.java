package io.arewealive.core.failover.jobs.rules;

import io.arewealive.internal.DueTimes;
import java.util.OptionalLong;

/**
 * The stored properties of a job from which any node can determine whether the job is on time.
 *
 * @param schedule the text of the job's {@link DueTimes}
 * @param catchesUp whether the job catches up on missed runs
 * @param maxRunning the limit on concurrent runs of the node that stored this definition
 */
public record JobDefinition(
        String schedule, boolean catchesUp, OptionalLong timeLimitMillis, OptionalLong maxRunning) {}
