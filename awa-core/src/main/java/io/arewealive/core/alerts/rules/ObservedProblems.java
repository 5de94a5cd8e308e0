package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The current problems, as one node observes them.
 *
 * @param notifyHold the minimum time that a problem with a hold time must last before it raises an alert
 * @param nanos the node's monotonic clock
 * @param time the cluster time
 */
public record ObservedProblems(List<Problem> problems, Duration notifyHold, long nanos, Instant time) {}
