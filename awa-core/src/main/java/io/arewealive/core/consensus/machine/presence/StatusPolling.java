package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.liveness.Transition;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.core.consensus.machine.context.StepClock;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Requests the status of other nodes with pings. All nodes are asked when a client wants the cluster status, and a
 * single node is asked when its state is in doubt. To measure latency and clock offset, the monitored nodes are also
 * asked {@linkplain PingSchedule periodically}, and the other nodes {@linkplain DistantMeasurements rarely}. Called
 * from the node's loop only.
 */
public final class StatusPolling implements MachinePart {

    public static final long PROBE_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

    /**
     * The maximum number of nodes to ping per round when this node monitors all nodes. If there are more nodes, they
     * take turns.
     */
    private static final int MAX_PROBES = 16;

    /**
     * With more nodes than this, a client's status request goes only to the monitored nodes and the voters, because
     * each request needs a connection.
     */
    private static final int MAX_ASKED_FOR_STATUS = 25;

    private static final long TIMEOUT_NANOS = Duration.ofMillis(500).toNanos();
    private static final long RETENTION_NANOS = Duration.ofMinutes(1).toNanos();

    private final MachineContext context;
    private final Map<Long, Request> requests = new HashMap<>();
    private final List<Round> rounds = new ArrayList<>();
    private final PingSchedule schedule;
    private final DistantMeasurements distant;
    private final RoundRobin turns = new RoundRobin();
    private final RoundRobin searchTurns = new RoundRobin();
    private long lastRequest;
    private long nextProbeNanos;

    private record Request(NodeId to, long sentNanos) {}

    /**
     * A status request to all nodes. It may take slightly longer than its timeout if this node itself was paused
     * meanwhile.
     */
    private record Round(long token, long beginNanos, long deadlineNanos, long delayAtStartNanos, Set<NodeId> awaited) {

        boolean wasListening(long nowNanos, long lateNanos) {
            return (lateNanos - delayAtStartNanos) * 2 < nowNanos - beginNanos;
        }
    }

    public StatusPolling(MachineContext context) {
        this.context = context;
        this.schedule = new PingSchedule(context);
        this.distant = new DistantMeasurements(context);
        this.nextProbeNanos = context.nanos();
    }

    /** Requests the status of other nodes for a client. */
    public void askAll(long token, long timeoutNanos) {
        Set<NodeId> open = new HashSet<>();
        boolean asksAll = context.liveness().in(NodeState.ONLINE).size() < MAX_ASKED_FOR_STATUS;
        context.liveness().peers().stream()
                .filter(peer -> asksAll || isAlwaysAsked(peer))
                .forEach(peer -> {
                    ask(peer.id());
                    if (peer.isExpected()) {
                        open.add(peer.id());
                    }
                });
        long now = context.nanos();
        rounds.add(new Round(token, now, now + timeoutNanos, context.clock().totalDelayNanos(), open));
    }

    private boolean isAlwaysAsked(Peer peer) {
        return context.liveness().isMonitored(peer.id())
                || context.raft().membership().isVoter(peer.id());
    }

    public void ask(NodeId node) {
        ask(node, ++lastRequest);
    }

    /** Requests the status of a node together with its incarnation history. */
    public void askForStarts(NodeId node) {
        ask(node, - ++lastRequest);
    }

    private void ask(NodeId node, long question) {
        requests.put(question, new Request(node, context.nanos()));
        context.send(node, new Message.Ping(question));
    }

    /** Returns this node's reply to a status request. */
    public Message.PingReply answer(Message.Ping ask) {
        return new Message.PingReply(
                ask.number(),
                ownFacts(),
                ask.number() < 0 ? Optional.of(context.setup().starts()) : Optional.empty());
    }

    public void answered(NodeId from, Message.PingReply answer) {
        Request question = requests.get(answer.number());
        if (question == null || !question.to().equals(from)) {
            return;
        }
        requests.remove(answer.number());
        double latency = (context.nanos() - question.sentNanos()) / 1e6;
        double offset = answer.facts().wallMillis() - (context.wallMillis() - latency / 2);
        context.peers()
                .measured(
                        from,
                        new RoundTrip(
                                latency,
                                Math.abs(offset) <= latency / 2 + 1 ? 0 : offset,
                                question.sentNanos(),
                                answer.facts().wallMillis()));
        rounds.forEach(round -> round.awaited().remove(from));
    }

    /** Removes the status requests that are complete or have timed out, and returns their tokens. */
    public List<Long> finished(Consumer<Transition> transitions) {
        List<Long> done = new ArrayList<>();
        rounds.removeIf(round -> {
            round.awaited()
                    .removeIf(id ->
                            context.liveness().peer(id).filter(Peer::isExpected).isEmpty());
            return isOver(round, transitions) && done.add(round.token());
        });
        return done;
    }

    private boolean isOver(Round round, Consumer<Transition> transitions) {
        long now = context.nanos();
        if (round.awaited().isEmpty()) {
            return true;
        }
        if (round.deadlineNanos() - now > 0) {
            return false;
        }
        if (round.wasListening(now, context.clock().totalDelayNanos())) {
            markUnreachable(round, transitions);
            return true;
        }
        return round.deadlineNanos() + TIMEOUT_NANOS - now <= 0;
    }

    /**
     * Declares the nodes that did not reply unreachable, if the request has lasted at least as long as failure
     * detection currently takes.
     */
    private void markUnreachable(Round round, Consumer<Transition> transitions) {
        long elapsed = context.nanos() - round.beginNanos();
        if (elapsed
                >= context.tuning().liveness().detection().toNanos()
                        + context.liveness().backoffNanos()) {
            round.awaited()
                    .forEach(id -> context.liveness()
                            .unanswered(id, context.clock().now())
                            .ifPresent(transitions));
        }
    }

    public void tick() {
        if (nextProbeNanos - context.nanos() > 0) {
            return;
        }
        nextProbeNanos = context.nanos() + PROBE_INTERVAL_NANOS;
        requests.values().removeIf(question -> context.nanos() - question.sentNanos() > RETENTION_NANOS);
        List<NodeId> probed = context.liveness().monitoredPeers().stream()
                .filter(peer -> peer.state() == NodeState.ONLINE
                        || (context.topology().isLargeCluster()
                                && context.topology().view().contains(peer.id())))
                .map(Peer::id)
                .toList();
        NodeFacts own = ownFacts();
        if (!context.topology().isLargeCluster() && schedule.hasNews(own)) {
            probed.forEach(node -> context.send(node, new Message.Heartbeat(own)));
        }
        if (schedule.takeTurn(own)) {
            turns.take(probed, context.topology().isLargeCluster() ? probed.size() : MAX_PROBES)
                    .forEach(this::ask);
        }
        searchView();
        askReturnedNodes();
        distant.takeTurn().forEach(node -> ask(node, Message.Ping.FIRST_MEASUREMENT + ++lastRequest));
    }

    /**
     * Pings each node that is online according to the log, but is outside the view and offline as observed by this
     * node. Without these pings, two followers would regain contact after a partition only when their views have
     * merged, which may take several attempts.
     */
    private void askReturnedNodes() {
        if (context.raft().quorum() && !context.topology().isLargeCluster()) {
            context.lostOnlyHere().stream()
                    .filter(node -> !context.topology().view().contains(node))
                    .forEach(this::ask);
        }
    }

    /**
     * Pings silent members of the view, one at a time, while this node has no quorum. This node may have been deleted
     * from the node table. In that case, the members of a large cluster send this node nothing unless it pings them.
     */
    private void searchView() {
        if (context.member().inCluster()
                && !context.raft().quorum()
                && context.clock().uptimeNanos() > StepClock.STARTUP_NANOS) {
            List<NodeId> silent = context.topology().otherNodes().stream()
                    .filter(node -> !context.isOnline(node))
                    .toList();
            searchTurns.take(silent, 1).forEach(this::ask);
            if (context.discovery().worksElsewhere()) {
                context.discovery().lastLeader().ifPresent(this::ask);
            }
        }
    }

    @Override
    public long deadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (Round round : rounds) {
            deadline = Math.min(deadline, nextPoll(round));
        }
        return deadline;
    }

    /** Returns when the next periodic requests are due. */
    @Override
    public long deferrableDeadlineNanos() {
        return nextProbeNanos;
    }

    private long nextPoll(Round round) {
        boolean overdue = round.deadlineNanos() - context.nanos() <= 0;
        return overdue ? context.nanos() + POLL_NANOS : round.deadlineNanos();
    }

    /** Returns the facts that this node reports about itself. */
    public NodeFacts ownFacts() {
        var table = context.state().table();
        return new NodeFacts(
                table.version(),
                table.view().hash(),
                context.raft().applied(),
                context.raft().lastIndex(),
                context.raft().term(),
                Roles.of(context, context.self()),
                context.isSynced(),
                context.member().disk(),
                context.clock().uptimeNanos() / 1_000_000,
                context.clock().recentPauseNanos() / 1_000_000,
                context.setup().software(),
                Protocol.VERSION,
                context.wallMillis(),
                context.setup().storeRoom(),
                context.member().tieBreaker(),
                context.setup().platform(),
                context.member().writeProgress(),
                context.discovery().hasRegistered(),
                context.member().quorumNeed(),
                context.descriptions().announced());
    }
}
