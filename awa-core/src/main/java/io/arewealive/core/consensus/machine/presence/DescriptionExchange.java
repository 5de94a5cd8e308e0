package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.health.DescribedNode;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.DescriptionDirectory;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.step.DescriptionMessage;
import io.arewealive.core.consensus.step.DescriptionMessage.Fetch;
import io.arewealive.core.consensus.step.DescriptionMessage.Published;
import io.arewealive.core.consensus.step.DescriptionMessage.Update;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Spreads the health, release and tags of all nodes, without the log and without the Raft leader.
 *
 * <p>A node sends each description that is new to it to the receivers of its heartbeats. In a large cluster, a change
 * therefore travels from neighbor to neighbor. Heartbeats carry only the number of the sender's latest change. A node
 * that has missed a change notices the gap, and fetches what it lacks. Nothing is sent while nothing changes.
 *
 * <p>Called from the node's loop only.
 */
public final class DescriptionExchange implements MachinePart {
    /** The minimum time between two descriptions of this node. */
    private static final long OWN_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    /** The changes that arrive within this time are passed on together. */
    private static final long BATCH_NANOS = Duration.ofMillis(10).toNanos();

    /** How long a fetch may take. It is then repeated, and the peer's description no longer counts as current. */
    private static final long FETCH_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
    private final DescriptionDirectory directory;
    private final Map<NodeId, Cursor> cursors = new HashMap<>();

    /** The monitored peers that have announced changes which this node lacks. */
    private final Map<NodeId, Gap> gaps = new TreeMap<>();

    /** For each monitored peer, the latest process that has reported a protocol version with descriptions. */
    private final Map<NodeId, Long> capableProcesses = new HashMap<>();

    private Optional<NodeDescription> own = Optional.empty();
    private boolean isOwnDue;

    /** The highest stamp that this node has used, or has seen in an outdated description of itself. */
    private long lastStamp;

    private long nextOwnNanos;
    private long nextBatchNanos;
    private boolean isTableEdited;

    /** The number up to which this node has all changes of one process. */
    private record Cursor(long incarnation, long change) {}

    private record Gap(long announced, long sinceNanos, long nextFetchNanos) {}

    public DescriptionExchange(MachineContext context) {
        this.context = context;
        this.directory = context.descriptions();
        this.nextOwnNanos = context.nanos();
        this.nextBatchNanos = context.nanos();
    }

    /** Replaces the description of this node. */
    public void describe(NodeDescription description) {
        own = Optional.of(description);
        isOwnDue = true;
    }

    public void tableEdited() {
        isTableEdited = true;
    }

    /** Handles the facts that a peer has sent directly to this node. */
    public void factsReceived(NodeId from, long incarnation, NodeFacts facts) {
        if (!context.liveness().isMonitored(from) || !isLatestProcess(from, incarnation)) {
            return;
        }
        if (facts.protocol() >= Protocol.DESCRIPTIONS) {
            capableProcesses.put(from, incarnation);
        }
        // Withdraw the description of an earlier process, also for the nodes that do not monitor this peer. The new
        // process may run an older version, which never replaces that description.
        directory
                .find(from)
                .filter(known -> known.incarnation() != incarnation)
                .ifPresent(known -> add(new Published(from, incarnation, known.stamp() + 1, NodeDescription.NONE)));
        if (facts.descriptionChanges() > receivedFrom(from, incarnation)) {
            gaps.merge(
                    from,
                    new Gap(facts.descriptionChanges(), context.nanos(), context.nanos()),
                    (open, next) -> new Gap(next.announced(), open.sinceNanos(), open.nextFetchNanos()));
        } else {
            gaps.remove(from);
        }
    }

    public void received(NodeId from, long incarnation, DescriptionMessage message) {
        if (message instanceof Fetch fetch) {
            directory.changesAfter(fetch.after()).forEach(update -> context.send(from, update));
        } else if (message instanceof Update update) {
            update.changed().forEach(this::merge);
            long before = receivedFrom(from, incarnation);
            if (update.after() <= before && isLatestProcess(from, incarnation)) {
                cursors.put(from, new Cursor(incarnation, Math.max(before, update.upTo())));
                gaps.computeIfPresent(from, (node, gap) -> gap.announced() <= update.upTo() ? null : gap);
            }
        }
    }

    private boolean isLatestProcess(NodeId node, long incarnation) {
        return context.liveness()
                .peer(node)
                .filter(peer -> peer.incarnation() == incarnation)
                .isPresent();
    }

    private long receivedFrom(NodeId node, long incarnation) {
        Cursor cursor = cursors.get(node);
        return cursor != null && cursor.incarnation() == incarnation ? cursor.change() : 0;
    }

    private void merge(Published published) {
        if (!published.node().equals(context.self())) {
            add(published);
        } else if (published.stamp() >= lastStamp && !isEcho(published)) {
            // Another node has a description of this node that would win over the true one. Publish a later stamp.
            lastStamp = published.stamp() + 1;
            isOwnDue = own.isPresent();
        }
    }

    /** Does not compare texts, because encoding changes a text that is not valid Unicode. */
    private boolean isEcho(Published published) {
        return directory
                .find(context.self())
                .filter(sent -> sent.stamp() == published.stamp()
                        && sent.incarnation() == published.incarnation()
                        && sent.description().kind() == published.description().kind())
                .isPresent();
    }

    private void add(Published published) {
        if (directory.add(published, context.nanos())) {
            context.changes().addRows(List.of());
            // In a large cluster, changes arrive in bursts, and each status costs a pass over all nodes.
            if (!context.topology().isLargeCluster() || published.node().equals(context.self())) {
                context.changes().hurry();
            }
        }
    }

    public void tick() {
        if (!context.member().inCluster()) {
            return;
        }
        if (isTableEdited && context.isSynced()) {
            isTableEdited = false;
            forgetDeletedNodes();
        }
        if (isOwnDue && isReached(nextOwnNanos)) {
            own.ifPresent(this::publish);
        }
        if (directory.hasUnannouncedChanges() && isReached(nextBatchNanos)) {
            announce();
        }
        if (!gaps.isEmpty()) {
            fetch();
        }
    }

    private void forgetDeletedNodes() {
        Set<NodeId> table = new HashSet<>(context.liveness().nodes());
        table.add(context.self());
        cursors.keySet().retainAll(table);
        capableProcesses.keySet().retainAll(table);
        if (directory.retain(table, context.nanos())) {
            cursors.clear();
        }
    }

    private void publish(NodeDescription description) {
        isOwnDue = false;
        nextOwnNanos = context.nanos() + OWN_INTERVAL_NANOS;
        lastStamp = Math.max(context.wallMillis(), lastStamp + 1);
        add(new Published(
                context.self(),
                context.setup().incarnation(),
                lastStamp,
                description.withProofsOf(directory.descriptions())));
    }

    private void announce() {
        nextBatchNanos = context.nanos() + BATCH_NANOS;
        for (Update update : directory.announce()) {
            context.topology().heartbeatReceivers().stream()
                    .filter(this::canDecode)
                    .forEach(node -> context.send(node, update));
        }
        isOwnDue |= directory
                .find(context.self())
                .map(Published::description)
                .filter(shown -> !shown.equals(shown.withProofsOf(directory.descriptions())))
                .isPresent();
    }

    /**
     * Returns false if a monitored peer may have been rolled back since it last reported its version. A peer that is
     * skipped needlessly fetches what it has missed.
     */
    private boolean canDecode(NodeId node) {
        return !context.liveness().isMonitored(node)
                || context.liveness()
                        .peer(node)
                        .filter(peer -> peer.isExpected() && !peer.isClosed())
                        .map(Peer::incarnation)
                        .filter(running -> running.equals(capableProcesses.get(node)))
                        .isPresent();
    }

    private void fetch() {
        gaps.keySet()
                .removeIf(node -> !context.liveness().isMonitored(node)
                        || context.liveness()
                                .peer(node)
                                .filter(Peer::isExpected)
                                .isEmpty());
        gaps.replaceAll((node, gap) -> {
            if (!isReached(gap.nextFetchNanos())) {
                return gap;
            }
            long incarnation = context.liveness().peer(node).orElseThrow().incarnation();
            context.send(node, new Fetch(receivedFrom(node, incarnation)));
            return new Gap(gap.announced(), gap.sinceNanos(), context.nanos() + FETCH_NANOS);
        });
    }

    private boolean isReached(long nanos) {
        return context.nanos() - nanos >= 0;
    }

    /** Returns the nodes of a status with their descriptions. */
    public List<DescribedNode> describe(List<NodeStatus> rows) {
        // An older version does not forward descriptions, so those of distant nodes may not arrive.
        boolean reachesAll =
                rows.stream().noneMatch(row -> row.state() == NodeState.ONLINE && isOlderVersion(row.id()));
        return rows.stream()
                .map(row -> directory
                        .find(row.id())
                        .filter(known -> !isOfEarlierProcess(known))
                        .map(known -> DescribedNode.of(row, known.description(), isCurrent(row.id(), reachesAll)))
                        .orElseGet(() -> DescribedNode.of(row, NodeDescription.NONE, false)))
                .toList();
    }

    private boolean isOlderVersion(NodeId node) {
        return context.versions().isKnownToLack(node, Protocol.DESCRIPTIONS);
    }

    private boolean isOfEarlierProcess(Published known) {
        NodeId node = known.node();
        long running = context.liveness().peer(node).map(Peer::incarnation).orElse(0L);
        return isOlderVersion(node)
                || (context.liveness().isMonitored(node) && running != 0 && running != known.incarnation());
    }

    private boolean isCurrent(NodeId node, boolean reachesAll) {
        if (!context.liveness().isMonitored(node)) {
            return node.equals(context.self()) || reachesAll;
        }
        Gap gap = gaps.get(node);
        return gap == null || !isReached(gap.sinceNanos() + FETCH_NANOS);
    }

    @Override
    public long deadlineNanos() {
        if (!context.member().inCluster()) {
            return Long.MAX_VALUE;
        }
        long deadline = isOwnDue ? nextOwnNanos : Long.MAX_VALUE;
        if (directory.hasUnannouncedChanges()) {
            deadline = Math.min(deadline, nextBatchNanos);
        }
        for (Gap gap : gaps.values()) {
            deadline = Math.min(deadline, gap.nextFetchNanos());
        }
        return deadline;
    }
}
