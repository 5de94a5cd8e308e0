package io.arewealive.core.failover.jobs.rules;

import io.arewealive.internal.DueTimes;
import java.util.OptionalLong;

/**
 * What any node needs to know to tell whether a job is on time.
 *
 * @param schedule the text of its {@link DueTimes}
 * @param catchesUp whether missed due times are made up
 * @param maxRunning the limit of its node for simultaneous runs
 */
public record JobDefinition(
        String schedule, boolean catchesUp, OptionalLong timeLimitMillis, OptionalLong maxRunning) {}
