package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.Message.JoinResult;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Admits nodes to the cluster and rejects those that no longer belong to it. Called from the node's loop only. */
public final class Admission {

    private static final long JOIN_TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long REPEAT_NANOS = Duration.ofMillis(500).toNanos();
    /** A process and its replacement may have the same name for a short time. */
    private static final long NAME_OVERLAP_NANOS = Duration.ofSeconds(30).toNanos();

    /** A refused node asks the members in turn, so it takes minutes to return to this one in a large cluster. */
    private static final long FORGET_NANOS = Duration.ofMinutes(10).toNanos();

    private static final int MAX_REPORTED = 1_000;

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final Consumer<Input.Refused> refusals;
    private final Map<NodeId, Long> reportedNanos = new HashMap<>();

    private final Map<NodeId, Refusals> refusalsByNode = new BoundedMap<>(MAX_REPORTED);

    /** When a series of refusals of one joining node began, and when it was last continued. */
    private record Refusals(long firstNanos, long lastNanos) {}

    public Admission(MachineContext context, CommandSubmissions submissions, Consumer<Input.Refused> refusals) {
        this.refusals = refusals;
        this.context = context;
        this.submissions = submissions;
    }

    /**
     * Returns true if another node has the same name as the given node, and it is still undecided whether that other
     * node is running. That is the case if all of the following hold: the database is in the quorum, the log says that
     * the other node is online, and this node has not heard from the other node. The leader is then about to decide
     * whether the other node is offline.
     */
    static boolean isNameInDoubt(MachineContext context, Node node) {
        return context.raft().membership().usesDatabase()
                && context.state()
                        .table()
                        .view()
                        .find(node.name())
                        .flatMap(holder -> context.liveness().peer(holder.id()))
                        .filter(holder -> !holder.id().equals(node.id())
                                && holder.state() == NodeState.UNKNOWN
                                && context.isOnlineInLog(holder.id()))
                        .isPresent();
    }

    /** Handles a request to join. */
    public void joinRequested(NodeId from, Message.Join join) {
        Node self = join.self();
        if (!self.id().equals(from)) {
            reply(from, JoinResult.REFUSED, "the node id in the request differs from that of its sender");
            return;
        }

        Optional<NodeId> adopted = context.state().table().adopted(from);
        if (adopted.isPresent() && context.state().table().find(adopted.get()).isPresent()) {
            reply(from, JoinResult.ADOPT, adopted.get().toString());
        } else if (context.state().table().find(from).filter(self::equals).isPresent()) {
            reply(from, JoinResult.IN, "");
        } else if (!isNameOfNewMember(self) && !isNameInDoubt(context, self)) {
            submissions.submit(
                    new Envelope(
                            submissions.newCommandId(),
                            context.wallMillis(),
                            "node:" + self.name(),
                            new Command.Edit(new TableEdit.Announce(self, join.replace()))),
                    new CommandClient.Joiner(from, reason -> reportRefusal(self, reason)),
                    JOIN_TIMEOUT_NANOS);
            new WindowInheritance(context, submissions).passTo(self);
        }
    }

    /** The refused node is in no node table, so consoles learn of it only from the nodes that it asks. */
    private void reportRefusal(Node joining, String reason) {
        long now = context.nanos();
        Refusals earlier = refusalsByNode.get(joining.id());
        long firstNanos = earlier == null || now - earlier.lastNanos() > FORGET_NANOS ? now : earlier.firstNanos();
        refusalsByNode.put(joining.id(), new Refusals(firstNanos, now));
        if (now - firstNanos >= NAME_OVERLAP_NANOS) {
            refusals.accept(new Input.Refused(joining.address(), RefusalCause.JOIN.describe(reason)));
        }
    }

    /**
     * Returns true if the joining node's name belongs to a running member whose state the log does not record yet. The
     * caller then ignores the join request, and the joining node repeats it later. If the request were processed now,
     * the running member would count as gone and be replaced.
     */
    private boolean isNameOfNewMember(Node joining) {
        return context.state()
                .table()
                .view()
                .find(joining.name())
                .map(Node::id)
                .filter(id -> !id.equals(joining.id())
                        && context.state().nodeCondition(id).isEmpty())
                .filter(id -> context.isOnline(id) || context.topology().view().contains(id))
                .isPresent();
    }

    /**
     * Returns true if messages from the sender must be ignored, because the sender no longer belongs to the cluster.
     * Messages from a removed node are still accepted as long as that node is a voter.
     *
     * <p>If this node is the leader, it also tells the sender that the sender no longer belongs to the cluster. Only
     * the leader does so, because the leader has the most recent state.
     */
    public boolean rejects(NodeId from) {
        Optional<String> refusal = context.state().table().refusal(from);
        if (refusal.isEmpty() || context.raft().membership().isVoter(from)) {
            return false;
        }
        Long lastReported = reportedNanos.get(from);
        if (context.isLeader() && (lastReported == null || context.nanos() - lastReported > REPEAT_NANOS)) {
            if (reportedNanos.size() >= MAX_REPORTED) {
                reportedNanos.clear();
            }
            reportedNanos.put(from, context.nanos());
            reply(from, JoinResult.OUT, refusal.get());
        }
        return true;
    }

    /** Detects that this node itself was expelled, once it is synced and no longer a voter. */
    public void tick() {
        boolean settled = context.member().inCluster()
                && context.isSynced()
                && !context.raft().membership().isVoter(context.self());
        if (settled && !context.member().isExcluded()) {
            context.state().table().refusal(context.self()).ifPresent(context::expelled);
        }
    }

    private void reply(NodeId to, JoinResult welcome, String message) {
        context.send(to, new Message.JoinReply(context.state().clusterId(), welcome, message));
    }
}
