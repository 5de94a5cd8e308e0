package io.arewealive.core.failover.lease.rules;

import java.time.Duration;

/**
 * The shortened lease that a closing node sets for work that has not finished. The node cannot release the lease while
 * the work is running. However, the work has been told to stop, so the next node needs to wait only for the configured
 * lease, not for a {@linkplain LeaseTiming long lease}.
 *
 * @param name the name of the leadership or job
 * @param timeToLive the duration that the lease would have had without the node's long lease
 */
public record ShorterLease(String name, long token, Duration timeToLive) {}
