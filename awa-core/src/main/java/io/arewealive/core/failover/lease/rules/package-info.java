/**
 * The rules that decide when a holder renews its lease, and until when it may act. They use no I/O, clock or thread.
 */
@NullMarked
package io.arewealive.core.failover.lease.rules;

import org.jspecify.annotations.NullMarked;
