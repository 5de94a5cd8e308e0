/** Leaderships on a node: their records, tasks, listeners and hooks. The decisions are in {@code rules}. */
@NullMarked
package io.arewealive.core.failover.leadership;

import org.jspecify.annotations.NullMarked;
