/** When a holder renews its lease, and until when it may act. Uses no I/O, clock or thread. */
@NullMarked
package io.arewealive.core.failover.lease.rules;

import org.jspecify.annotations.NullMarked;
