/**
 * The drivers that AWA includes. When a node gains or loses a leadership, they run a script, notify another program, or
 * write to the log.
 */
@NullMarked
package io.arewealive.core.failover.hook;

import org.jspecify.annotations.NullMarked;
