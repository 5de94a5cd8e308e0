package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.FormationRules;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Holds back a node that was restarted with another database, as long as it hears from instances that still use the
 * previous database. Otherwise both sides would accept writes during a rolling change of the database URL. Called from
 * the node's loop only.
 */
final class DatabaseMove {

    /**
     * How long this node waits to hear from instances that use the previous database. They need time to connect and to
     * send several messages.
     */
    private static final long SILENCE_NANOS = Duration.ofSeconds(5).toNanos();

    private final MachineContext context;
    private final DiscoveryView view;
    private final BooleanSupplier isInProcess;
    private boolean isInProgress;
    private long waitUntilNanos;
    private Optional<String> reason = Optional.empty();

    /**
     * Creates the guard for one node.
     *
     * @param isInProcess tells whether the database runs inside this process; other instances cannot move to such a
     *     database
     */
    DatabaseMove(MachineContext context, DiscoveryView view, BooleanSupplier isInProcess) {
        this.context = context;
        this.view = view;
        this.isInProcess = isInProcess;
    }

    /** Begins the move, because the data directory was last used with another discovery table. */
    void begin() {
        isInProgress = context.raft().membership().usesDatabase() && !isInProcess.getAsBoolean();
        boolean hasOtherVoters =
                context.raft().membership().allVoters().anyMatch(voter -> !voter.equals(context.self()));
        waitUntilNanos = context.nanos() + (hasOtherVoters ? SILENCE_NANOS : 0);
    }

    /** Extends the wait after a message from a member of this cluster that uses another discovery table. */
    void heardElsewhere(NodeId node) {
        waitFor(
                SILENCE_NANOS,
                "instance " + context.nameOf(node)
                        + " of this cluster is running, but is not registered in this database");
    }

    /**
     * Extends the wait after a TLS handshake has failed because the peer has different keys. The extension is longer
     * than in {@link #heardElsewhere}, because handshakes are rarer than messages.
     */
    void keysRefused(String peer) {
        waitFor(
                view.timeout().toNanos(),
                "the instance at " + peer + " has other keys, so it probably uses another database");
    }

    private void waitFor(long nanos, String why) {
        if (isInProgress) {
            reason = Optional.of(why);
            waitUntilNanos = context.nanos() + Math.max(nanos, waitUntilNanos - context.nanos());
            view.clusterActive(context.nanos());
        }
    }

    /** Completes the move as soon as the cluster has a leader that is registered in this discovery table. */
    void tick() {
        if (isInProgress && context.raft().quorum()) {
            isInProgress = context.raft().leader().flatMap(view::rowOf).isEmpty();
        }
    }

    boolean isInProgress() {
        return isInProgress;
    }

    /** Returns true if this node must neither become the leader nor begin an epoch. */
    boolean mustWait() {
        return isInProgress && waitUntilNanos - context.nanos() > 0;
    }

    Optional<FormationRules.Obstacle> obstacle() {
        if (!mustWait()) {
            return Optional.empty();
        }
        return reason.map(
                why -> new FormationRules.Obstacle(
                        why,
                        "configure the same database on all instances; to run this instance separately, give it its own awa.cluster"));
    }
}
