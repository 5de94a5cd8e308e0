package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertBacklog;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.AlertWriter;
import io.arewealive.core.alerts.rules.Backlog;
import io.arewealive.core.alerts.rules.DirectAlerts;
import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Position;
import io.arewealive.core.alerts.rules.ReceiverState;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Sends pending notifications to the receivers of this node, and stores their positions. Not thread-safe. */
final class Deliveries {
    private final ControllerContext context;
    private final AlertStore store;
    private final DirectAlerts direct;
    private final Runnable wake;
    private final Map<Receiver, ReceiverState> states = new LinkedHashMap<>();

    /** Each receiver has at most one result here. */
    private final Queue<Runnable> results = new ConcurrentLinkedQueue<>();

    Deliveries(ControllerContext context, AlertStore store, DirectAlerts direct, Runnable wake) {
        this.context = context;
        this.store = store;
        this.direct = direct;
        this.wake = wake;
    }

    /** @param records empty if this node cannot tell what the cluster has stored */
    void step(List<Receiver> receivers, NodeSnapshot snapshot, Optional<RecordSnapshot> records) {
        for (Runnable result = results.poll(); result != null; result = results.poll()) {
            result.run();
        }
        states.keySet().retainAll(receivers);
        for (Receiver receiver : receivers) {
            ReceiverState state = states.computeIfAbsent(receiver, any -> new ReceiverState(any.minimum(), nanos()));
            List<NodeId> before = sendersBefore(receiver.name(), snapshot.status());
            state.next(
                            direct.log(),
                            before.stream().noneMatch(direct::isKnownTo),
                            records.flatMap(each -> stored(receiver, snapshot, each, before.size())),
                            nanos(),
                            context.clusterTime())
                    .ifPresent(notice -> receiver.send(withAllOpen(notice, receiver), result -> {
                        results.add(() -> sent(state, result));
                        wake.run();
                    }));
            records.ifPresent(each -> storePosition(receiver, state, snapshot, each));
        }
    }

    /** A summary replaces all that its receiver knows, so one of direct alerts also lists the stored ones, as this node last saw them. */
    private Notice withAllOpen(Notice notice, Receiver receiver) {
        if (!(notice instanceof Notice.Summary summary) || receiver.events().isPresent()) {
            return notice;
        }
        List<Alert> open = Stream.of(
                        summary.open(),
                        AlertRecords.log(context.records().snapshot()).open())
                .flatMap(List::stream)
                .filter(each -> each.report().severity().compareTo(receiver.minimum()) >= 0)
                .distinct()
                .toList();
        return new Notice.Summary(summary.id(), summary.time(), summary.transitions(), open, summary.isComplete());
    }

    private static RecordType<Position> positions(Receiver receiver) {
        return receiver.events().isPresent() ? AlertRecords.EVENT_POSITIONS : AlertRecords.POSITIONS;
    }

    private static Backlog backlog(Receiver receiver, NodeSnapshot snapshot, RecordSnapshot records) {
        AlertLog log = AlertRecords.log(records);
        ClusterStatus status = snapshot.status();
        return receiver.events()
                .<Backlog>map(filter -> new EventBacklog(
                        snapshot.clusterEvents(), status.epoch(), log, filter, AlertWriter.isLeaderEarlier(status)))
                .orElseGet(() -> new AlertBacklog(log, status.epoch(), receiver.minimum()));
    }

    /** The records can be ahead of the events in the snapshot, and so can a position. */
    private static Optional<ReceiverState.Stored> stored(
            Receiver receiver, NodeSnapshot snapshot, RecordSnapshot records, int rank) {
        Backlog backlog = backlog(receiver, snapshot, records);
        return records.find(positions(receiver), receiver.name())
                .filter(position -> receiver.events().isEmpty()
                        || position.epoch() != backlog.end().epoch()
                        || position.number() <= backlog.end().number())
                .map(position -> new ReceiverState.Stored(backlog, position, rank));
    }

    private void storePosition(Receiver receiver, ReceiverState state, NodeSnapshot snapshot, RecordSnapshot records) {
        RecordType<Position> type = positions(receiver);
        String name = receiver.name();
        Optional<Position> stored = records.find(type, name);
        Optional<Position> next = stored.isEmpty()
                ? Optional.of(backlog(receiver, snapshot, records).initial())
                : state.unstored(stored.get());
        next.ifPresent(position ->
                store.write(type.key(name), new Change(type.writeAt(records.revision(type, name), name, position))));
    }

    private List<NodeId> sendersBefore(String receiver, ClusterStatus status) {
        RecordSnapshot records = context.records().snapshot();
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE || node.id().equals(status.viewerId()))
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

    /** Returns whether a message is on its way to a receiver that has accepted the previous one. */
    boolean isSending() {
        return states.values().stream()
                .anyMatch(each -> each.isSending() && each.failure(nanos()).isEmpty());
    }

    Stream<Problem> problems() {
        return states.entrySet().stream()
                .flatMap(each -> each.getValue().failure(nanos()).stream()
                        .map(cause -> new Problem(
                                ProblemCode.RECEIVER_FAILED,
                                Severity.WARNING,
                                "receiver " + each.getKey().name(),
                                "alerts cannot be delivered: " + cause,
                                "check its server and its settings; the delivery is repeated")));
    }

    private long nanos() {
        return context.nanos().getAsLong();
    }
}
