/** Sends heartbeats and pings, and tracks the state of other nodes from their messages. */
@NullMarked
package io.arewealive.core.consensus.machine.presence;

import org.jspecify.annotations.NullMarked;
