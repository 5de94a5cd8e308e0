package io.arewealive.core.alerts;

import static io.arewealive.core.alerts.AlertRecords.NODES;
import static io.arewealive.core.alerts.AlertRecords.POSITIONS;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.AlertPolicy;
import io.arewealive.core.alerts.rules.AlertTracker;
import io.arewealive.core.alerts.rules.Changes;
import io.arewealive.core.alerts.rules.DirectAlerts;
import io.arewealive.core.alerts.rules.NodeReports;
import io.arewealive.core.alerts.rules.Observation;
import io.arewealive.core.alerts.rules.Position;
import io.arewealive.core.alerts.rules.ReceiverState;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.event.Event;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Executes the rules of alerts on one node. It has no thread: one caller at a time calls {@link #tick}, at least once in {@link #INTERVAL}.
 *
 * <p>Each node stores the problems that only it knows. The Raft leader merges them with its own view into the log of alerts, from which the nodes
 * with a receiver deliver. All nodes measure the holds, so that a new leader continues them.
 */
public final class AlertController {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_OPEN = 100;
    private static final int MAX_OF_NODE = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private final ControllerContext context;
    private final Supplier<ClusterStatus> source;
    private final Runnable wake;
    private final Map<Receiver, ReceiverState> receivers = new LinkedHashMap<>();
    private final AlertTracker ofCluster =
            new AlertTracker(policy -> policy.source() == AlertPolicy.Source.CLUSTER, MAX_OPEN, Duration.ZERO);
    private final AlertTracker ofNode = new AlertTracker(AlertPolicy::isOfNode, MAX_OF_NODE, WARM_UP);
    private final DirectAlerts direct = new DirectAlerts();
    private final LeaderWrites leaderWrites = new LeaderWrites();
    private final AlertingProblems own = new AlertingProblems();

    /** What is being written; each has at most one result in {@link #results}, and so has each receiver. */
    private final Set<String> writing = new HashSet<>();

    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();
    private volatile List<Problem> problems = List.of();

    /**
     * Creates the controller.
     *
     * @param source returns the complete status
     * @param wake has {@link #tick} called soon; called on any thread
     */
    public AlertController(
            ControllerContext context, Supplier<ClusterStatus> source, List<Receiver> receivers, Runnable wake) {
        this.context = context;
        this.source = source;
        this.wake = wake;
        receivers.forEach(each -> this.receivers.put(each, new ReceiverState(each.minimum(), nanos())));
    }

    /** Returns why alerts do not reach the receivers. Thread-safe. */
    public List<Problem> problems() {
        return problems;
    }

    /** Makes and executes the decisions that are due. */
    public void tick() {
        for (Runnable result = results.poll(); result != null; result = results.poll()) {
            result.run();
        }
        NodeSnapshot snapshot = context.snapshot().get();
        ClusterStatus status = source.get();
        RecordSnapshot records = context.records().snapshot();
        Duration hold = ReplicatedSettings.of(snapshot.settings()).notifyHold();
        var now = new Observation(status.problems(), hold, nanos(), context.clusterTime());
        direct.step(status, now, logEnd(snapshot));
        boolean isSupported = own.areAllUpgraded(status, now.nanos());
        Optional<AlertLog> log = Optional.empty();
        if (isSupported && snapshot.joined() && records.isComplete() && isCurrent(status)) {
            log = Optional.of(AlertRecords.log(records));
            track(records, status, log.get(), now);
        } else {
            ofCluster.cannotTell();
            ofNode.cannotTell();
        }
        for (var each : receivers.entrySet()) {
            deliver(each.getKey(), each.getValue(), records, status, log, now);
        }
        problems = Stream.concat(own.ofRecording(now.nanos()), failedReceivers(now.nanos()))
                .toList();
    }

    private Stream<Problem> failedReceivers(long nanos) {
        return receivers.entrySet().stream()
                .flatMap(each -> each.getValue().failure(nanos).stream()
                        .map(cause -> AlertingProblems.ofReceiver(each.getKey().name(), cause)));
    }

    private static String logEnd(NodeSnapshot snapshot) {
        List<Event> events = snapshot.clusterEvents();
        Instant last =
                events.isEmpty() ? Instant.EPOCH : events.get(events.size() - 1).time();
        return DirectAlerts.logEnd(last, snapshot.log().status().applied());
    }

    private static boolean isCurrent(ClusterStatus status) {
        return status.quorum()
                && status.synced()
                && status.problems().stream().noneMatch(each -> each.code() == ProblemCode.STATUS_OUTDATED);
    }

    private void track(RecordSnapshot records, ClusterStatus status, AlertLog log, Observation now) {
        NodeReports stored = AlertRecords.ofNode(records, status.viewerId());
        var next = new NodeReports(
                receivers.keySet().stream().map(Receiver::name).toList(),
                ofNode.step(now, List.of(), stored.reports()).applyTo(stored.reports()));
        if (!next.equals(stored)) {
            String id = status.viewerId().toString();
            write(NODES.key(id), List.of(NODES.writeAt(records.revision(NODES, id), id, next)));
        }
        // The reports of a node that is away remain, because nothing shows that its problems have ended.
        List<Report> held = status.nodes().stream()
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).from(node).stream())
                .toList();
        Changes changes = ofCluster.step(now, held, log.openReports());
        if (status.leader().equals(Optional.of(status.viewer())) && records.hasAny(POSITIONS)) {
            write(AlertRecords.HEAD.key(""), leaderWrites.next(records, status, log, changes, now));
        }
    }

    private void deliver(
            Receiver receiver,
            ReceiverState state,
            RecordSnapshot records,
            ClusterStatus status,
            Optional<AlertLog> log,
            Observation now) {
        String name = receiver.name();
        List<NodeId> before = sendersBefore(name, records, status);
        Optional<Position> position = records.find(POSITIONS, name);
        Optional<ReceiverState.Stored> stored = log.flatMap(
                each -> position.map(known -> new ReceiverState.Stored(each, status.epoch(), known, before.size())));
        state.next(direct.log(), before.stream().noneMatch(direct::wasOnlineAtRaise), stored, now)
                .ifPresent(notice -> receiver.send(notice, result -> report(() -> sent(state, result))));
        log.flatMap(each -> position.isEmpty() ? Optional.of(Position.initial(each, status.epoch())) : state.unstored())
                .ifPresent(next -> write(
                        POSITIONS.key(name),
                        List.of(POSITIONS.writeAt(records.revision(POSITIONS, name), name, next))));
    }

    private static List<NodeId> sendersBefore(String receiver, RecordSnapshot records, ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .takeWhile(node -> !node.id().equals(status.viewerId()))
                .map(NodeStatus::id)
                .filter(node -> AlertRecords.ofNode(records, node).receivers().contains(receiver))
                .toList();
    }

    private void sent(ReceiverState state, Receiver.Result result) {
        if (result.isDelivered()) {
            state.delivered(result.failure(), nanos());
        } else {
            state.failed(result.failure().orElse(""), nanos());
        }
    }

    /** Each write has a condition, and is derived again from the records in the next tick, so its outcome may be unknown. */
    private void write(String what, List<KvWrite> writes) {
        if (writes.isEmpty() || !writing.add(what)) {
            return;
        }
        context.store()
                .submit(
                        new Change(writes, List.of()).firstTransaction(),
                        WRITE_TIMEOUT,
                        outcome -> results.add(() -> written(what, outcome)));
    }

    private void written(String what, Outcome outcome) {
        writing.remove(what);
        if (outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.FULL) {
            own.refused(refused.message(), nanos());
        }
    }

    private void report(Runnable result) {
        results.add(result);
        wake.run();
    }

    private long nanos() {
        return context.nanos().getAsLong();
    }
}
