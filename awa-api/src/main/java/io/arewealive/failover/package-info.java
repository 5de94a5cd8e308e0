/**
 * Leader election, scheduled jobs, distributed locks and failover packages: work that runs on one node of the cluster
 * at a time. Start with {@link io.arewealive.failover.Failover}.
 */
@NullMarked
package io.arewealive.failover;

import org.jspecify.annotations.NullMarked;
