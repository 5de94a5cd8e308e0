/** Joins leaderships, jobs and locks on one thread. */
@NullMarked
package io.arewealive.core.failover;

import org.jspecify.annotations.NullMarked;
