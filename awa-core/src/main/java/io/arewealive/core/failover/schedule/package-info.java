/** When and where scheduled jobs run, and what state they are in. Uses no I/O, clock or thread. */
@NullMarked
package io.arewealive.core.failover.schedule;

import org.jspecify.annotations.NullMarked;
