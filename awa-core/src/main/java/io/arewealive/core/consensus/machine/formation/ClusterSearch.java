package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.bootstrap.BootstrapConsensus;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.step.BootstrapMessage;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Finds a cluster for a node that has none: it joins one ({@link Joining}), or bootstraps one alone ({@link FirstNode})
 * or together with a list of nodes ({@link BootstrapConsensus}). Called from the node's loop only.
 */
public final class ClusterSearch implements MachinePart {
    private final MachineContext context;
    private final Joining joining;
    private final Optional<BootstrapConsensus> bootstrap;
    private final Optional<FirstNode> firstNode;
    private final JoinStatus status;

    public ClusterSearch(
            MachineContext context,
            RefusedPeers refusals,
            Supplier<Optional<Problem>> discoveryProblem,
            RandomGenerator random) {
        NodeSetup.JoinOptions joinOptions = context.setup().joinOptions();
        this.context = context;
        this.joining = new Joining(context, random);
        if (context.member().inCluster()) {
            this.bootstrap = Optional.empty();
            this.firstNode = Optional.empty();
        } else {
            this.bootstrap = joinOptions
                    .bootstrapMembers()
                    .map(members -> new BootstrapConsensus(context.self(), members, random, context.nanos()));
            this.firstNode = joinOptions.first().map(wait -> new FirstNode(context, wait, random));
        }
        this.status = new JoinStatus(context, joining, bootstrap, refusals, discoveryProblem);
    }

    public JoinStatus status() {
        return status;
    }

    /** Returns the cluster members that this node has reached before it joined. */
    public List<NodeId> members() {
        return joining.members();
    }

    /** Handles an input that concerns only the search for a cluster. Returns false for any other input. */
    public boolean handle(Input input) {
        if (input instanceof Input.OwnAddresses own) {
            bootstrap.ifPresent(each -> each.setOwnAddresses(own.addresses()));
        } else if (input instanceof Input.UnresolvedNames names) {
            status.namesUnknown(names.addresses());
        } else if (input instanceof Input.NameResolved name) {
            bootstrap.ifPresent(each -> each.nameResolved(name.address(), name.hosts()));
        } else if (input instanceof Input.UnansweredAddresses silent) {
            bootstrap.ifPresent(
                    each -> each.setUnansweredAddresses(silent.entry(), silent.addresses(), context.nanos()));
        } else if (input instanceof Input.ClusterFound found) {
            firstNode.ifPresent(each -> each.clusterAt(found.address()));
        } else if (input instanceof Input.MemberReached member) {
            memberReached(member.node());
        } else if (input instanceof Input.ConnectionAccepted) {
            firstNode.ifPresent(FirstNode::connectionAccepted);
        } else if (input instanceof Input.PromiseStored stored) {
            updateBootstrap(each -> each.promiseStored(stored.number()));
        } else {
            return false;
        }
        return true;
    }

    public void received(NodeId from, BootstrapMessage message) {
        updateBootstrap(each -> each.received(from, message, context.nanos()));
    }

    /** Handles a message from a member of a cluster. Returns the id of that cluster if it has admitted this node. */
    public Optional<UUID> receivedFromMember(NodeId from, Message message) {
        memberReached(from);
        boolean mayJoin = bootstrap.filter(BootstrapConsensus::isBootstrapNode).isEmpty();
        return mayJoin && message instanceof Message.JoinReply reply ? joining.answered(reply) : Optional.empty();
    }

    private void memberReached(NodeId member) {
        bootstrap.ifPresent(BootstrapConsensus::clusterSeen);
        joining.memberReached(member);
    }

    public void viewChanged() {
        joining.viewChanged();
        firstNode.ifPresent(FirstNode::viewChanged);
    }

    /** Asks to join again after this node has adopted the id that was reserved for its name. */
    public void renamed() {
        joining.renamed();
    }

    public void tick() {
        updateBootstrap(each -> each.tick(context.nanos(), context.topology().view()));
        firstNode.ifPresentOrElse(FirstNode::tick, joining::tick);
        status.tick();
    }

    @Override
    public long deadlineNanos() {
        long ofBootstrap = context.member().inCluster()
                ? Long.MAX_VALUE
                : bootstrap.map(BootstrapConsensus::deadlineNanos).orElse(Long.MAX_VALUE);
        return Math.min(ofBootstrap, firstNode.map(FirstNode::deadlineNanos).orElseGet(joining::deadlineNanos));
    }

    private void updateBootstrap(Function<BootstrapConsensus, List<Effect>> call) {
        if (!context.member().inCluster()) {
            bootstrap.ifPresent(each -> call.apply(each).forEach(context::emit));
        }
    }
}
