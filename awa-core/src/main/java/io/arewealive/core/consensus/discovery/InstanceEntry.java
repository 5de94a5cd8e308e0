package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's entry in the discovery table. The node rewrites it several times within its timeout, to show that it is
 * running.
 *
 * @param address {@code host:port}
 * @param permanent whether the node is expected to return with its data after a shutdown
 * @param timeout how long the entry must be unchanged before the node may count as gone
 * @param quorum whether the node is in contact with a quorum
 * @param name the name of the node; empty in the entries of earlier versions
 * @param hasReceivers whether the node can deliver alerts; false in the entries of earlier versions
 * @param incarnation identifies the process that wrote the entry; 0 in the entries of earlier versions
 * @param protocol the node's {@link Protocol} version; 0 in the entries of earlier versions
 */
public record InstanceEntry(
        NodeId node,
        String address,
        boolean permanent,
        Duration timeout,
        boolean quorum,
        Progress progress,
        String name,
        boolean hasReceivers,
        long incarnation,
        int protocol) {
    private static final String KEY_PREFIX = "node/";

    /**
     * The minimum discovery timeout, in lease durations. A node that can reach neither the database nor all other nodes
     * stops its work after half of the timeout, and its leases must expire well within the other half.
     */
    private static final int MIN_LEASES_PER_TIMEOUT = 3;

    /**
     * Describes how up to date a node's data is. The node with the greatest progress starts the next epoch.
     *
     * @param epoch the epoch number of the node's log
     * @param member whether the node has caught up in that epoch and has not left since
     */
    public record Progress(long epoch, boolean member, long commit, long lastIndex) {
        /** The progress of a node without data. */
        public static final Progress NONE = new Progress(0, false, 0, 0);

        static final Comparator<Progress> ORDER = Comparator.comparingLong(Progress::epoch)
                .thenComparing(Progress::member)
                .thenComparingLong(Progress::commit)
                .thenComparingLong(Progress::lastIndex);

        boolean isAheadOf(Progress other) {
            return ORDER.compare(this, other) > 0;
        }
    }

    /** Returns the minimum discovery timeout for a node that uses this lease duration. */
    public static Duration timeoutFor(Duration lease) {
        return lease.multipliedBy(MIN_LEASES_PER_TIMEOUT);
    }

    /** Returns the entry that other nodes write for a permanent node without a database. The entry is never renewed. */
    public static InstanceEntry ofServer(Node node, Epoch epoch) {
        var progress = new Progress(epoch.number(), true, 0, 0);
        return new InstanceEntry(
                node.id(), node.address(), true, Duration.ZERO, false, progress, node.name(), false, 0, 0);
    }

    /** Returns true if this entry was created by {@link #ofServer}. */
    public boolean isOfServer() {
        return timeout.isZero();
    }

    /** Returns the key of a node's row. */
    public static String keyOf(NodeId node) {
        return KEY_PREFIX + node.value();
    }

    /** Returns whether the node has any data of the cluster. */
    public boolean hasData() {
        return !progress.equals(Progress.NONE);
    }

    /** Returns true if the node, as a leader, commits nothing that the database lacks. */
    public boolean commitsWithDatabase() {
        return protocol >= Protocol.DATABASE_COMMITS;
    }

    /** Encodes the entry. */
    public String content() {
        return DiscoveryRow.contentOf(
                address,
                permanent,
                timeout.toMillis(),
                quorum,
                progress.epoch(),
                progress.member(),
                progress.commit(),
                progress.lastIndex(),
                name,
                hasReceivers,
                incarnation,
                protocol);
    }

    /** Returns the name and the address, for messages. */
    public String describe() {
        return (name.isEmpty() ? "the instance" : name) + " at " + address;
    }

    /**
     * Returns the row change that clears the quorum flag in the row of a stopping permanent node. The change is needed
     * only if the node was the last leader and other instances are registered. Otherwise the result is empty.
     *
     * <p>The row of a permanent node stays in the table after a shutdown. If the row still reported a quorum, an
     * instance that cannot reach the node would assume that the node has only paused, and would delay its takeover.
     */
    public static Optional<RowChange> resignation(List<DiscoveryRow> rows, NodeId node) {
        boolean wasLeader = DiscoveryRow.find(rows, LogCodec.HEAD)
                .flatMap(row -> LogCodec.headOf(row).owner())
                .equals(Optional.of(node));
        boolean hasStandby = rows.stream().filter(InstanceEntry::isStoredIn).count() > 1;
        return DiscoveryRow.find(rows, keyOf(node))
                .filter(row -> wasLeader && hasStandby && of(row).quorum)
                .map(row -> RowChange.put(
                        row.revision(),
                        new DiscoveryRow(
                                row.key(),
                                row.revision() + 1,
                                of(row).withoutQuorum().content())));
    }

    private InstanceEntry withoutQuorum() {
        return new InstanceEntry(
                node, address, permanent, timeout, false, progress, name, hasReceivers, incarnation, protocol);
    }

    /** Returns whether this is the row of a node. */
    public static boolean isStoredIn(DiscoveryRow row) {
        return row.key().startsWith(KEY_PREFIX);
    }

    /** Decodes the row of a node. */
    public static InstanceEntry of(DiscoveryRow row) {
        return row.decode(values -> new InstanceEntry(
                NodeId.parse(row.key().substring(KEY_PREFIX.length())),
                values.next(),
                Boolean.parseBoolean(values.next()),
                Duration.ofMillis(Integer.parseInt(values.next())),
                Boolean.parseBoolean(values.next()),
                new Progress(
                        Long.parseLong(values.next()),
                        Boolean.parseBoolean(values.next()),
                        Long.parseLong(values.next()),
                        Long.parseLong(values.next())),
                values.hasNext() ? values.next() : "",
                values.hasNext() && Boolean.parseBoolean(values.next()),
                values.hasNext() ? Long.parseLong(values.next()) : 0,
                values.hasNext() ? Integer.parseInt(values.next()) : 0));
    }
}
