/** Scheduled jobs on a node: their records, threads, status and operations. The decisions are in {@code rules}. */
@NullMarked
package io.arewealive.core.failover.jobs;

import org.jspecify.annotations.NullMarked;
