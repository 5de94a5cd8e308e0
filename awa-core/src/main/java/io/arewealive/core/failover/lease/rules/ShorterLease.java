package io.arewealive.core.failover.lease.rules;

import java.time.Duration;

/**
 * A long lease that a closing node leaves behind, because its work has not ended. That work has been told to stop, so the next node waits only for as
 * long as the settings say.
 *
 * @param name that of the leadership or job
 * @param timeToLive what the lease would have had without the long lease of the node
 */
public record ShorterLease(String name, long token, Duration timeToLive) {}
