/** Diagnoses and reports lost leases for leaderships, jobs and locks. The timing of leases is in {@code rules}. */
@NullMarked
package io.arewealive.core.failover.lease;

import org.jspecify.annotations.NullMarked;
