package io.arewealive.node;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The versioned table of cluster members, replicated to all nodes.
 *
 * <pre>{@code
 * awa.nodes().list().forEach(node -> System.out.println(node.name() + " " + node.address()));
 * awa.nodes().add("db-4", "10.0.0.4", 7800).orElseThrow();
 * }</pre>
 *
 * <p>Reads return immediately from this node's copy, with or without a quorum. Writes go through the replicated log and wait, up to the
 * given timeout, until a quorum has stored them on disk. To find out whether a node is online, use {@link io.arewealive.Cluster#status}.
 *
 * <p>Implementations are thread-safe.
 */
public interface NodeTable extends Repeatable {

    /** The default timeout for writes. */
    Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /** Returns the number of changes applied so far. */
    long version();

    /** Returns the hash of the change list at {@link #version()}. */
    ChangeHash hash();

    /** Returns all nodes, sorted by name. */
    List<Node> list();

    /** Returns the node with this name or id. */
    Optional<Node> find(String nameOrId);

    /**
     * Returns the changes after {@code version}, or the complete table if that version is older than the compaction
     * floor.
     *
     * @param version 0 or more; for a version ahead of the table, the result is an empty list
     * @param limit the maximum number of changes to return; 1 to 100,000
     */
    ChangesSince changesSince(long version, int limit);

    /**
     * Adds a permanent entry for a node that has not joined yet. The node with this name takes over the entry when it
     * joins.
     */
    default Outcome add(String name, String host, int port) {
        return add(newCommandId(), name, host, port, DEFAULT_TIMEOUT);
    }

    /** As {@link #add(String, String, int)}, with the caller's own command id and timeout. */
    Outcome add(CommandId commandId, String name, String host, int port, Duration timeout);

    /** Updates the node with this id. */
    default Outcome update(NodeId id, NodeEdit edit) {
        return update(newCommandId(), id, edit, DEFAULT_TIMEOUT);
    }

    /** As {@link #update(NodeId, NodeEdit)}, with the caller's own command id and timeout. */
    Outcome update(CommandId commandId, NodeId id, NodeEdit edit, Duration timeout);

    /**
     * Removes the name and address that an operator set, so that the values reported by the node itself apply again.
     *
     * @param commandId from {@link #newCommandId}; a retry with the same id is applied at most once
     */
    Outcome unpin(CommandId commandId, NodeId id, Duration timeout);

    /**
     * Deletes a node from the table. Deleting a node that is alive is refused unless {@code force} is set.
     *
     * @param force whether to delete even a node that is alive
     */
    default Outcome delete(NodeId id, boolean force) {
        return delete(newCommandId(), id, force, DEFAULT_TIMEOUT);
    }

    /** As {@link #delete(NodeId, boolean)}, with the caller's own command id and timeout. */
    Outcome delete(CommandId commandId, NodeId id, boolean force, Duration timeout);

    /**
     * Returns the outcome of an earlier command of any type, as far as this node knows it. If the result is
     * {@link Outcome.Unknown}, call this again later.
     */
    Outcome outcomeOf(CommandId commandId);
}
