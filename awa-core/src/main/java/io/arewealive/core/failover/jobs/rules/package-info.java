/**
 * The rules that decide when and where scheduled jobs run, and what state they are in. They use no I/O, clock or
 * thread.
 */
@NullMarked
package io.arewealive.core.failover.jobs.rules;

import org.jspecify.annotations.NullMarked;
