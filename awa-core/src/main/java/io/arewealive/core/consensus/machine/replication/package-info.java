/** Runs Raft, applies its log, and copies the state to snapshots and the database. */
@NullMarked
package io.arewealive.core.consensus.machine.replication;

import org.jspecify.annotations.NullMarked;
