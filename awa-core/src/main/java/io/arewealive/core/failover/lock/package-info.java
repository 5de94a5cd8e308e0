/** Cluster-wide locks: their requests, renewals, queues and releases. */
@NullMarked
package io.arewealive.core.failover.lock;

import org.jspecify.annotations.NullMarked;
