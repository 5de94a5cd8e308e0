package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertBacklog;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.Backlog;
import io.arewealive.core.alerts.rules.CatchUpDelay;
import io.arewealive.core.alerts.rules.DirectAlerts;
import io.arewealive.core.alerts.rules.EventBacklog;
import io.arewealive.core.alerts.rules.LocalAlertState;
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
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends pending notifications to this node's receivers, and stores each receiver's delivery position. Not thread-safe.
 */
final class Deliveries {
    private final ControllerContext context;
    private final AlertStore store;
    private final DirectAlerts direct;
    private final LocalAlertState restored;
    private final Set<String> restoredIds = new HashSet<>();
    private final Transmissions transmissions;
    private final Heartbeats heartbeats;
    private final CatchUpDelay catchUp = new CatchUpDelay();
    private final Map<AlertReceiver, ReceiverState> states = new LinkedHashMap<>();
    private List<AlertReceiver> current = List.of();

    Deliveries(
            ControllerContext context, AlertStore store, DirectAlerts direct, LocalAlertState restored, Runnable wake) {
        this.context = context;
        this.store = store;
        this.direct = direct;
        this.restored = restored;
        this.transmissions = new Transmissions(context.nanos(), wake);
        this.heartbeats = new Heartbeats(context, transmissions);
    }

    /**
     * Sends the notifications and heartbeats that are due.
     *
     * @param records the current records; empty if this node cannot tell what the cluster has stored
     * @param hasQuorum true if there is a quorum, this node's status is up to date, and writes are not delayed
     */
    void step(
            List<AlertReceiver> receivers,
            NodeSnapshot snapshot,
            Optional<RecordSnapshot> records,
            boolean hasQuorum,
            boolean isLeaving) {
        transmissions.handleResults();
        current = receivers;
        // Discard the state of a removed receiver, unless the receiver was sent an alert that is still unresolved. For
        // example, the SNMP agent closes before the node does, but the node must still save the agent's unresolved
        // alert.
        states.entrySet()
                .removeIf(each -> !receivers.contains(each.getKey())
                        && each.getValue().unresolved().isEmpty());
        boolean isCaughtUp = records.isPresent() && (catchUp.hasPassed(nanos()) || isLeaving);
        for (AlertReceiver receiver : receivers) {
            List<NodeId> before = sendersBefore(receiver.id(), snapshot.status());
            if (receiver.isHeartbeat()) {
                heartbeats.step(receiver, isCaughtUp, before, snapshot.status());
                continue;
            }
            ReceiverState state = Objects.requireNonNullElseGet(states.get(receiver), () -> addState(receiver));
            Optional<ReceiverState.Stored> stored =
                    isCaughtUp ? stored(receiver, snapshot, records.orElseThrow(), before.size()) : Optional.empty();
            state.next(direct.inputFor(before, hasQuorum), stored, nanos(), context.clusterTime())
                    .ifPresent(notice -> transmissions.send(receiver, withAllOpen(notice, receiver), state::completed));
            records.ifPresent(each -> storePosition(receiver, state, snapshot, each));
        }
    }

    private ReceiverState addState(AlertReceiver receiver) {
        var state = new ReceiverState(receiver.minimum(), nanos());
        // Drop any old state with the same id, because a receiver is added again when its settings change.
        states.keySet().removeIf(previous -> previous.id().equals(receiver.id()));
        if (restoredIds.add(receiver.id())) {
            state.restore(restored, receiver.id(), nanos());
        }
        states.put(receiver, state);
        return state;
    }

    /** Returns the delivery state to save for this node's next startup. */
    LocalAlertState localState(boolean isRunning) {
        Optional<Alert> sent = states.values().stream()
                .flatMap(state -> state.unresolved().stream())
                .max(Comparator.comparingLong(Alert::number));
        return new LocalAlertState(
                isRunning,
                sent,
                idsOf(state -> sent.isPresent() && state.unresolved().equals(sent)),
                idsOf(ReceiverState::awaitsSummary));
    }

    private List<String> idsOf(Predicate<ReceiverState> isSelected) {
        return states.entrySet().stream()
                .filter(each -> isSelected.test(each.getValue()))
                .map(each -> each.getKey().id())
                .toList();
    }

    /**
     * If the notice is a summary, adds the open alerts from this node's copy of the alert log. A summary must be
     * complete, because the receiver replaces all the alerts that it knows with the alerts in the summary. This also
     * applies to a summary of {@link DirectAlerts}, which are not in the alert log.
     */
    private Notice withAllOpen(Notice notice, AlertReceiver receiver) {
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

    private static RecordType<Position> positions(AlertReceiver receiver) {
        return receiver.events().isPresent() ? AlertRecords.EVENT_POSITIONS : AlertRecords.POSITIONS;
    }

    private static Backlog backlog(AlertReceiver receiver, NodeSnapshot snapshot, RecordSnapshot records) {
        AlertLog log = AlertRecords.log(records);
        ClusterStatus status = snapshot.status();
        return receiver.events()
                .<Backlog>map(filter -> new EventBacklog(snapshot.clusterEvents(), status.epoch(), log, filter))
                .orElseGet(() -> new AlertBacklog(log, status.epoch(), receiver.minimum()));
    }

    /**
     * Returns the receiver's backlog and stored delivery position; empty if no position is stored.
     *
     * <p>The result is also empty if the position is ahead of the events in {@code snapshot}. This can happen because
     * the position is read from {@code records}, which may be newer than {@code snapshot}.
     */
    private static Optional<ReceiverState.Stored> stored(
            AlertReceiver receiver, NodeSnapshot snapshot, RecordSnapshot records, int rank) {
        Backlog backlog = backlog(receiver, snapshot, records);
        return records.find(positions(receiver), receiver.id())
                .filter(position -> receiver.events().isEmpty()
                        || position.epoch() != backlog.end().epoch()
                        || position.number() <= backlog.end().number())
                .map(position -> new ReceiverState.Stored(backlog, position, rank));
    }

    private void storePosition(
            AlertReceiver receiver, ReceiverState state, NodeSnapshot snapshot, RecordSnapshot records) {
        RecordType<Position> type = positions(receiver);
        String name = receiver.id();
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

    /** Returns true if a message is being sent to a receiver that is not currently failing. */
    boolean isSending() {
        return states.values().stream()
                .anyMatch(each -> each.isSending() && each.failure(nanos()).isEmpty());
    }

    Stream<Problem> problems() {
        Stream<Problem> failures = states.entrySet().stream()
                .filter(each -> current.contains(each.getKey()))
                .flatMap(
                        each -> each
                                .getValue()
                                .failure(nanos())
                                .map(cause -> Transmissions.problem(each.getKey(), cause))
                                .stream());
        return Stream.concat(failures, heartbeats.problems()).distinct();
    }

    private long nanos() {
        return context.nanos().getAsLong();
    }
}
