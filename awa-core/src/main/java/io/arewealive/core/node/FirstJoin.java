package io.arewealive.core.node;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Role;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Computes the result of {@link io.arewealive.Awa#awaitsFirstJoin} from the loop's snapshots. Any thread may read the
 * result.
 */
final class FirstJoin {

    private static final long VOTE_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long ANSWER_TIMEOUT_NANOS = Duration.ofMinutes(5).toNanos();

    private final boolean hadCluster;
    private long answeredNanos;
    private OptionalLong caughtUpNanos = OptionalLong.empty();
    private volatile boolean isPending = true;

    /**
     * Creates an instance whose join is pending.
     *
     * @param hadCluster whether the data directory already belonged to a cluster at startup
     */
    FirstJoin(boolean hadCluster, long startNanos) {
        this.hadCluster = hadCluster;
        this.answeredNanos = startNanos;
    }

    /**
     * The progress of the join according to one snapshot.
     *
     * @param hasRow whether the node table has a row for this node, which means that this node has applied the log up
     *     to its own admission
     * @param isAnswered whether the cluster has responded: a node with a quorum either replicates to this node or has
     *     refused this node
     */
    record Progress(boolean hasRow, boolean isCaughtUp, boolean votes, boolean isAnswered) {

        static Progress of(NodeSnapshot snapshot) {
            ClusterStatus status = snapshot.status();
            return new Progress(
                    snapshot.table().nodes().stream().anyMatch(node -> node.id().equals(status.viewerId())),
                    snapshot.joined(),
                    status.nodes().stream() // by id, because the voter that this node replaces has the same name
                            .filter(node -> node.id().equals(status.viewerId()))
                            .anyMatch(node -> node.role() != Role.NONE && node.role() != Role.OBSERVER),
                    status.quorum() || snapshot.refusal().isPresent());
        }
    }

    boolean isPending() {
        return isPending;
    }

    /** Called by the loop with every snapshot that it publishes. */
    void published(NodeSnapshot snapshot) {
        if (isPending) {
            update(Progress.of(snapshot), snapshot.publishedNanos());
        }
    }

    void update(Progress progress, long nowNanos) {
        if (progress.isAnswered()) {
            answeredNanos = nowNanos;
        }
        if (progress.isCaughtUp() && caughtUpNanos.isEmpty()) {
            caughtUpNanos = OptionalLong.of(nowNanos);
        }
        boolean hasKeptItsData = hadCluster && progress.hasRow();
        boolean hasJoined = caughtUpNanos.isPresent()
                && (progress.votes() || nowNanos - caughtUpNanos.getAsLong() >= VOTE_TIMEOUT_NANOS);
        if (hasKeptItsData || hasJoined || nowNanos - answeredNanos >= ANSWER_TIMEOUT_NANOS) {
            isPending = false;
        }
    }
}
