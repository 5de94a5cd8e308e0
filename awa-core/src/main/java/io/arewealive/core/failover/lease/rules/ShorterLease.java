package io.arewealive.core.failover.lease.rules;

import java.time.Duration;

/**
 * The duration to which a closing node shortens a long lease that it cannot release, because its work has not finished.
 * The work has been told to stop, so the next node needs to wait only for the configured lease.
 *
 * @param name the name of the leadership or job
 * @param timeToLive the duration that the lease would have had without the node's long lease
 */
public record ShorterLease(String name, long token, Duration timeToLive) {}
