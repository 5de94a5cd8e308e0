package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * What is wrong now, as one node observes it.
 *
 * @param notifyHold the shortest hold
 * @param nanos the monotonic clock of that node
 * @param time the time of the cluster
 */
public record Observation(List<Problem> problems, Duration notifyHold, long nanos, Instant time) {}
