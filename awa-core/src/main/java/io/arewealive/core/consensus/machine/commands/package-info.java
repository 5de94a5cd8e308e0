/** Routes writes and linearizable reads from their clients to the leader, and returns the results. */
@NullMarked
package io.arewealive.core.consensus.machine.commands;

import org.jspecify.annotations.NullMarked;
