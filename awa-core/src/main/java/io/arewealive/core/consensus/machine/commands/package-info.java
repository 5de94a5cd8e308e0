/** Takes writes and linearizable reads from their clients to the leader and back. */
@NullMarked
package io.arewealive.core.consensus.machine.commands;

import org.jspecify.annotations.NullMarked;
