/** What leaderships, jobs and locks share: the causes of lost leases. The timing of leases is in {@code rules}. */
@NullMarked
package io.arewealive.core.failover.lease;

import org.jspecify.annotations.NullMarked;
