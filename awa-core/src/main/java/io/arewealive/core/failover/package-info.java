/** Runs the controllers of leaderships, jobs and locks on one shared thread. */
@NullMarked
package io.arewealive.core.failover;

import org.jspecify.annotations.NullMarked;
