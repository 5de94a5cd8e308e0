package io.arewealive.log;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import java.time.Duration;

/**
 * Administers the replicated Raft log, on which the node table and the key-value store are built. Use it to read the log's status, to
 * change the voters, and to take snapshots and backups.
 *
 * <pre>{@code
 * NodeId node = awa.nodes().find("db-3").orElseThrow().id();
 * awa.log().removeVoter(node).orElseThrow();
 * }</pre>
 *
 * <p>Implementations are thread-safe.
 */
public interface Log extends Repeatable {

    /** Returns the status of the log as observed by this node. Returns immediately, with or without a quorum. */
    LogStatus status();

    /** Makes a node a preferred voter. */
    default Outcome addVoter(NodeId node) {
        return addVoter(newCommandId(), node, NodeTable.DEFAULT_TIMEOUT);
    }

    /**
     * Makes a node a preferred voter.
     *
     * <p>The node table stores this choice ({@code Votes.ADDED}), and the choice overrides the node's own
     * configuration. The Raft leader makes the node a voter once the node has caught up. The number of voters stays odd
     * and does not exceed {@code awa.voters.max}.
     *
     * <p>This method waits until the node is a voter. If the timeout elapses first, the outcome is
     * {@link Outcome.Pending}.
     *
     * @param timeout how long to wait; 1 ms to 10 min
     */
    Outcome addVoter(CommandId commandId, NodeId node, Duration timeout);

    /** Removes a node from the voters. */
    default Outcome removeVoter(NodeId node) {
        return removeVoter(newCommandId(), node, NodeTable.DEFAULT_TIMEOUT);
    }

    /**
     * Removes a node from the voters; it continues as an observer.
     *
     * <p>The node table stores this choice ({@code Votes.REMOVED}) across restarts until the node is added again. A
     * leader hands over first. The request is refused if no other regular (non-witness) node that may vote is online.
     * This call waits until the node is no longer a voter; if it still is one after the timeout, the outcome is
     * {@link Outcome.Pending}.
     *
     * @param timeout how long to wait; 1 ms to 10 min
     */
    Outcome removeVoter(CommandId commandId, NodeId node, Duration timeout);

    /**
     * Tests whether the cluster accepts writes, by sending a command that changes nothing. If the command is applied,
     * the Raft leader is working and a quorum can write. The {@linkplain Outcome.Done#number number} of the outcome is
     * the command's log index.
     *
     * @param timeout how long to wait; 1 ms to 10 min
     */
    Outcome noop(CommandId commandId, Duration timeout);

    /**
     * Writes a snapshot of this node's state now.
     *
     * @param timeout how long to wait for it; 1 ms to 10 min
     */
    SnapshotOutcome snapshot(Duration timeout);

    /**
     * Creates a consistent backup of the replicated state. It includes everything that was acknowledged before this
     * call.
     *
     * @param timeout how long the leader may take to confirm the state; 1 ms to 10 min
     */
    BackupOutcome backup(Duration timeout);

    /**
     * Returns a part of a backup, in the format of a backup file.
     *
     * @param id the id from {@link BackupOutcome.Ready}
     * @param offset where the part begins, in bytes
     * @param most the maximum size of the part, 1 byte to 1 MiB; only the last part is smaller
     * @throws IllegalStateException if the backup is no longer available, or if another server responds than the one
     *     that created it; start again with {@link #backup}
     */
    byte[] backupPart(String id, long offset, int most);
}
