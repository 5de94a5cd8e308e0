package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Joins this node to a cluster. It asks the reachable nodes one at a time until one admits it: first the known cluster
 * members, then the other nodes, in random order. Called from the node's loop only.
 *
 * <p>A member may answer without ever appearing in this node's JGroups view, for example if the view coordinator hangs
 * or is busy. This node asks such a member too, but only after a short delay. The delay gives this node time to join
 * the view first, which lets JGroups reject a second process with the same node id.
 */
final class Joining {

    private static final long ATTEMPT_NANOS = Duration.ofMillis(700).toNanos();
    private static final long REFUSED_RETRY_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(150).toNanos();
    private static final long VIEW_WAIT_NANOS = Duration.ofMillis(500).toNanos();
    private static final int MAX_OUTSIDE_VIEW = 16;

    private final MachineContext context;
    private final RandomGenerator random;
    private final Set<NodeId> members = new HashSet<>();

    /** The cluster members outside the network view, each with the time from which it may be asked. */
    private final Map<NodeId, Long> outsideView = new BoundedMap<>(MAX_OUTSIDE_VIEW);

    private List<NodeId> candidates = new ArrayList<>();
    private Optional<NodeId> askedNode = Optional.empty();
    private long nextNanos;
    private long lastReachedNanos;
    private Optional<String> obstacle = Optional.empty();
    private boolean adopting;
    private boolean needsRow;

    Joining(MachineContext context, RandomGenerator random) {
        this.context = context;
        this.random = random;
        this.nextNanos = context.nanos();
    }

    /** Returns why this node has not joined yet, as reported by the last node that replied. */
    Optional<String> obstacle() {
        return obstacle;
    }

    /** Asks again after this node has adopted the id reserved for it. */
    void renamed() {
        adopting = false;
        candidates = new ArrayList<>();
        nextNanos = context.nanos();
    }

    void viewChanged() {
        nextNanos = Math.min(nextNanos, context.nanos());
    }

    /**
     * Records that a node belongs to a cluster, and sends the next join request to that member, unless another member
     * is already being asked.
     *
     * <p>If a node without a cluster is being asked, this node stops waiting for its reply, because such a node cannot
     * admit anyone. This happens, for example, at the first startup of a cluster.
     */
    void memberReached(NodeId member) {
        if (!context.topology().view().contains(member)) {
            lastReachedNanos = context.nanos();
            if (outsideView.putIfAbsent(member, context.nanos() + VIEW_WAIT_NANOS) == null) {
                context.changes().changedNow();
            }
            return;
        }
        members.add(member);
        if (askedNode.filter(members::contains).isEmpty()) {
            candidates.remove(member);
            candidates.add(member); // candidates are taken from the end
            viewChanged();
        }
    }

    /** Returns whether a member that is not in the view has answered recently. */
    boolean hasReachedMember() {
        return !outsideView.isEmpty() && context.nanos() - lastReachedNanos < 2 * REFUSED_RETRY_NANOS;
    }

    /** Returns the nodes known to be in the cluster. */
    List<NodeId> members() {
        return List.copyOf(members);
    }

    void tick() {
        if (deadlineNanos() > context.nanos()) {
            return;
        }
        nextNanos = context.nanos() + ATTEMPT_NANOS;
        if (candidates.isEmpty()) {
            candidates = new ArrayList<>(context.topology().otherNodes());
            members.retainAll(context.topology().view());
            outsideView.keySet().removeAll(context.topology().view());
            outsideView.forEach((member, fromNanos) -> {
                if (context.nanos() - fromNanos >= 0) {
                    candidates.add(member);
                    members.add(member);
                }
            });
            shuffle(candidates, random);
            candidates.sort(Comparator.comparing(members::contains));
        }
        if (candidates.isEmpty()) {
            nextNanos = context.nanos() + (outsideView.isEmpty() ? ATTEMPT_NANOS : RETRY_NANOS);
        } else {
            needsRow |= context.discovery().hasLog();
            askedNode = Optional.of(candidates.remove(candidates.size() - 1));
            context.send(
                    askedNode.get(),
                    new Message.Join(
                            context.setup().self(),
                            context.setup().joinOptions().replace(),
                            needsRow));
        }
    }

    /** Handles the reply to a join request. Returns the cluster that this node now belongs to, if it was admitted. */
    Optional<UUID> answered(Message.JoinReply answer) {
        if (context.member().inCluster() || adopting) {
            return Optional.empty();
        }
        switch (answer.result()) {
            case IN -> {
                obstacle = Optional.empty();
                context.member().admitted();
                return Optional.of(answer.clusterId());
            }
            case ADOPT -> {
                adopting = true;
                context.emit(new Effect.ChangeNodeId(NodeId.parse(answer.message())));
            }
            case REFUSED, OUT, OLD -> {
                obstacle = Optional.of(answer.message());
                context.refused(answer.message());
                nextNanos = context.nanos() + REFUSED_RETRY_NANOS;
            }
            case LATER -> {
                obstacle = Optional.of(answer.message());
                nextNanos = context.nanos() + RETRY_NANOS;
            }
        }
        return Optional.empty();
    }

    long deadlineNanos() {
        return context.member().inCluster() || adopting || context.discovery().awaitsAddresses()
                ? Long.MAX_VALUE
                : nextNanos;
    }

    /** Like {@code Collections.shuffle}, which accepts a {@code RandomGenerator} only in later Java versions. */
    private static void shuffle(List<NodeId> nodes, RandomGenerator random) {
        for (int i = nodes.size() - 1; i > 0; i--) {
            Collections.swap(nodes, i, random.nextInt(i + 1));
        }
    }
}
