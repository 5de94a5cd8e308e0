/**
 * The rules that decide which node is the leader, and until when. They evaluate a snapshot of records and nodes, and
 * return decisions. They use no I/O, clock or thread.
 */
@NullMarked
package io.arewealive.core.failover.leadership.rules;

import org.jspecify.annotations.NullMarked;
