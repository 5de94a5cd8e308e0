package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.StepClock;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Suspends the JGroups view in a cluster of more than twenty nodes, because the coordinator of a view needs a
 * connection to every member. The channel then finds nodes at their addresses in the node table.
 *
 * <p>All nodes derive the decision from the log. It depends on the number of rows and not on the number of running
 * nodes, so that failures do not change it. Called from the node's loop only.
 */
final class ViewSuspension {
    /**
     * How long the view stays suspended after it is needed again. The delay covers a node that has just been upgraded.
     * Such a node briefly appears to run its previous version, which may need the view.
     */
    private static final long RESUME_DELAY_NANOS = Duration.ofSeconds(5).toNanos();

    private final MachineContext context;

    /** The last announcement to the network channel; empty if the view has never been suspended. */
    private Optional<Announcement> announced = Optional.empty();

    private Optional<Long> resumeNanos = Optional.empty();

    private record Announcement(ChangeHash table, boolean isSuspended) {}

    ViewSuspension(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns true if the view has ever been suspended. Only then does {@link #update} have anything to do in a small
     * cluster.
     */
    boolean wasEverSuspended() {
        return announced.isPresent();
    }

    /**
     * Suspends or resumes the view as needed, and passes changed node addresses to the channel. The addresses are still
     * passed after the view is resumed, because the channel needs them until the views have merged.
     */
    void update() {
        TableView table = context.state().table().view();
        if (canDoWithoutView(table.nodes()) && !findsNoNode() && !missesUnlistedLeader()) {
            context.topology().suspendView();
            resumeNanos = Optional.empty();
        } else if (context.topology().isViewSuspended()) {
            long due = resumeNanos.orElse(context.nanos() + RESUME_DELAY_NANOS);
            resumeNanos = Optional.of(due);
            if (context.nanos() - due >= 0) {
                context.topology().resumeView();
            }
        }
        var current =
                Optional.of(new Announcement(table.hash(), context.topology().isViewSuspended()));
        if ((context.topology().isViewSuspended() || announced.isPresent()) && !announced.equals(current)) {
            announced = current;
            // Emit the addresses before other effects, because a starting node would otherwise begin to ask all
            // addresses for a view.
            context.outbox()
                    .emitFirst(new Effect.SetMemberAddresses(
                            addressesOf(table.nodes()), context.topology().isViewSuspended()));
        }
    }

    /**
     * Returns true if this node has reached no other node since startup. Its node table may be so old that only a
     * JGroups search at the configured addresses finds the cluster.
     */
    private boolean findsNoNode() {
        return !context.member().isCaughtUp()
                && !context.raft().quorum()
                && context.clock().uptimeNanos() > StepClock.STARTUP_NANOS
                && context.liveness().in(NodeState.ONLINE).isEmpty();
    }

    private boolean missesUnlistedLeader() {
        return context.discovery().worksElsewhere()
                && context.discovery()
                        .lastLeader()
                        .filter(id -> context.state().table().find(id).isEmpty())
                        .isPresent();
    }

    /** Counts only the nodes that a leader has heard from, which are the nodes with a recorded protocol version. */
    private boolean canDoWithoutView(List<Node> nodes) {
        int heard = 0;
        for (Node node : nodes) {
            if (context.state().hasRecordedProtocol(node.id())) {
                heard++;
            }
        }
        return heard > context.tuning().sizes().view() && !context.discovery().monitorsAllNodes();
    }

    private Map<NodeId, String> addressesOf(List<Node> nodes) {
        Map<NodeId, String> addresses = new HashMap<>();
        nodes.forEach(node -> addresses.put(node.id(), node.address()));
        addresses.remove(context.self(), context.setup().self().address());
        return addresses;
    }
}
