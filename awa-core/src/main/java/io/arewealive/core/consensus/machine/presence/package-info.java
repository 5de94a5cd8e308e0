/** Heartbeats and pings, and what this node concludes from them. */
@NullMarked
package io.arewealive.core.consensus.machine.presence;

import org.jspecify.annotations.NullMarked;
