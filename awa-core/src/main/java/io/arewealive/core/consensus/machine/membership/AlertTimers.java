package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.presence.NodePresence;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.NodeConditions;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Submits the leader's time-dependent commands. These commands record in the log that:
 *
 * <ul>
 *   <li>the delay of an alert has passed;
 *   <li>a node has stopped flapping;
 *   <li>a maintenance window is over;
 *   <li>the nodes are still being monitored.
 * </ul>
 *
 * <p>Called from the node's loop only.
 */
public final class AlertTimers implements MachinePart {

    /** How often the log records that nodes are being monitored, so that periods without monitoring are known. */
    static final Duration MONITORING_INTERVAL = Duration.ofMinutes(1);

    private static final long ACTIVE_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();
    private static final long IDLE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long UNKNOWN = -1;

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final NodePresence presence;
    private final Map<NodeId, Long> awaySince = new TreeMap<>();
    private final Map<String, CommandId> pendingCommands = new HashMap<>();
    private Set<NodeId> inMaintenance = Set.of();
    private long transitionCount;
    private long membershipChangeCount;
    private long nextNanos;
    private long nextWatchNanos;
    private long lastQuorumNanos;
    private boolean hadQuorum;
    private boolean hasQuorum;
    private long unmonitoredMillis;

    public AlertTimers(MachineContext context, CommandSubmissions submissions, NodePresence presence) {
        this.context = context;
        this.submissions = submissions;
        this.presence = presence;
        this.nextNanos = context.nanos();
        this.nextWatchNanos = context.nanos();
        this.lastQuorumNanos = context.nanos();
    }

    public void tick() {
        watchQuorum();
        if (nextNanos - context.nanos() > 0 && transitionCount == presence.transitionCount()) {
            return;
        }
        pendingCommands.values().removeIf(id -> !submissions.isPending(id));
        if (transitionCount != presence.transitionCount()
                || membershipChangeCount != presence.membershipChangeCount()) {
            transitionCount = presence.transitionCount();
            membershipChangeCount = presence.membershipChangeCount();
            watchAway();
        }
        if (!inMaintenance.isEmpty()
                || !context.state().failureDecisions().maintenances().isEmpty()) {
            watchMaintenance();
        }
        boolean idle =
                (awaySince.isEmpty() || !context.isLeader()) && inMaintenance.isEmpty() && pendingCommands.isEmpty();
        nextNanos = context.nanos() + (idle ? IDLE_INTERVAL_NANOS : ACTIVE_INTERVAL_NANOS);
        if (!context.isLeader() || !context.raft().quorum()) {
            return;
        }
        boolean isMonitoringDue = unmonitoredMillis != 0 || nextWatchNanos - context.nanos() <= 0;
        if (isMonitoringDue && !pendingCommands.containsKey("watching")) {
            nextWatchNanos = context.nanos() + MONITORING_INTERVAL.toNanos();
            submit("watching", new Command.RecordMonitoring(unmonitoredMillis));
            unmonitoredMillis = 0;
        }
        if (context.state().failureDecisions().maintenances().isAnyExpired(timeMillis())) {
            submit("expire", new Command.ExpireMaintenance());
        }
        context.state().table().view().nodes().forEach(this::update);
    }

    /**
     * Determines how long the cluster had no quorum before this node became the leader. Time during which this node had
     * a quorum under another leader does not count.
     */
    private void watchQuorum() {
        boolean there = context.raft().quorum();
        if (there && !context.isLeader()) {
            unmonitoredMillis = 0;
        } else if (there && !hasQuorum) {
            unmonitoredMillis = hadQuorum ? Math.max(1, (context.nanos() - lastQuorumNanos) / 1_000_000) : UNKNOWN;
        }
        if (there) {
            lastQuorumNanos = context.nanos();
            hadQuorum = true;
        }
        hasQuorum = there;
    }

    /**
     * Tracks when each other node stopped being online. Every node does this, so that a new leader already knows these
     * times.
     */
    private void watchAway() {
        Set<NodeId> there = new HashSet<>();
        for (Peer peer : context.liveness().peers()) {
            there.add(peer.id());
            if (peer.state() == NodeState.ONLINE) {
                awaySince.remove(peer.id());
            } else {
                awaySince.putIfAbsent(peer.id(), context.nanos());
            }
        }
        awaySince.keySet().retainAll(there);
    }

    /**
     * Tells the failure detector when a maintenance window starts or ends. Normally, a permanent node that has left
     * becomes offline if it does not return in time. The failure detector must not apply that rule to a node in
     * maintenance.
     */
    private void watchMaintenance() {
        Set<NodeId> now = new HashSet<>();
        for (Node node : context.state().table().view().nodes()) {
            if (context.maintenance(node.id()).isPresent()) {
                now.add(node.id());
            }
        }
        if (!now.equals(inMaintenance)) {
            inMaintenance = now;
            presence.updateMonitoredNodes();
            context.changes().changedNow();
        }
    }

    private void update(Node node) {
        NodeId id = node.id();
        NodeConditions alarms = context.state().failureDecisions().alarms();
        if (alarms.isSteady(id, timeMillis())) {
            submit("steady " + id, new Command.ConfirmStable(id));
        }
        boolean silent = alarms.condition(id)
                .filter(standing -> standing.state() == NodeState.OFFLINE)
                .filter(standing -> !standing.isReported())
                .isPresent();
        boolean suppressed = alarms.isFlapping(id)
                || context.state().failureDecisions().maintenances().isInMaintenance(id, timeMillis());
        if (silent && !suppressed && isAwayLongEnough(id, alarms.condition(id))) {
            submit("alert " + id, new Command.ConfirmLoss(id));
        }
    }

    private boolean isAwayLongEnough(NodeId id, Optional<NodeCondition> standing) {
        Duration hold = context.state().replicatedSettings().notifyHold();
        Long since = awaySince.get(id);
        boolean leftBefore = standing.filter(s -> s.sinceMillis() - s.awaySinceMillis() >= hold.toMillis())
                .isPresent();
        return since != null && (leftBefore || context.nanos() - since >= hold.toNanos());
    }

    /** Returns a lower bound on the timestamp that a command submitted now would get. */
    private long timeMillis() {
        return Math.max(context.state().timeMillis(), context.wallMillis());
    }

    private void submit(String key, Command command) {
        if (!pendingCommands.containsKey(key)) {
            pendingCommands.put(key, submissions.submitAsLeader(LeaderDuties.AUTHOR, command));
        }
    }

    @Override
    public long deferrableDeadlineNanos() {
        return nextNanos;
    }
}
