package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.LossTimes;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.core.consensus.state.TurnoverHistory;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.internal.LossDismissal;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Reports missing instances, which the node table does not show. Called from the node's loop only. */
final class InstanceProblems {
    static final String SUBJECT = "instances";

    private final MachineContext context;
    private final LostRows lostRows;
    private LostInstances lost = new LostInstances(List.of(), 0);
    private Basis evaluated = new Basis(ChangeHash.EMPTY, 0, List.of(), 0);

    /**
     * The inputs from which the history of instances was last derived. The history is derived again only if these
     * inputs change, because deriving it takes a pass over all events.
     *
     * @param lastEvent the number of the latest event, or 0 if {@code departures} is empty. Without a pending
     *     departure, events need not be tracked: an event can then affect the history only if the node table changes
     *     too
     */
    private record Basis(ChangeHash table, long dismissed, List<Departure> departures, long lastEvent) {}

    /** An instance that has left, but whose row the leader has yet to delete. */
    private record Departure(NodeId node, String name, Instant time) {}

    InstanceProblems(MachineContext context) {
        this.context = context;
        this.lostRows = new LostRows(context);
    }

    /**
     * Adds the problems about missing instances. Adds nothing while this node is still fetching the log, because it
     * would report past problems.
     */
    void addTo(List<Problem> found, List<NodeStatus> nodes) {
        if (!context.member().isCaughtUp()) {
            return;
        }
        update(nodes);
        Instant now = Instant.ofEpochMilli(context.wallMillis());
        unreplacedLosses().forEach(each -> found.add(unreplaced(each)));
        Optional<Turnover> lastCrash = lost.lastCrash();
        if (lastCrash.isPresent() && lost.crashes().areTooMany(now)) {
            found.add(crashing(lost.crashes(), lastCrash.get()));
        }
        new InstanceMinimum(context).problem(nodes, lost.missing()).ifPresent(found::add);
    }

    /** Returns the rows of the lost instances that {@link #addTo} has last reported. */
    List<NodeStatus> lostRows() {
        return context.member().isCaughtUp() ? lostRows.of(unreplacedLosses()) : List.of();
    }

    private List<Turnover> unreplacedLosses() {
        return lost.unreplaced(Instant.ofEpochMilli(context.wallMillis())).stream()
                .map(loss -> LossTimes.of(context.state())
                        .observed(loss.node(), loss.time().toEpochMilli())
                        .map(time ->
                                new Turnover(loss.event(), loss.kind(), loss.node(), loss.name(), time, loss.reason()))
                        .orElse(loss))
                .toList();
    }

    private void update(List<NodeStatus> nodes) {
        ClusterState state = context.state();
        ChangeHash table = state.table().view().hash();
        long dismissed =
                state.kv().find(LossDismissal.KEY).map(LossDismissal::eventOf).orElse(0L);
        List<Departure> departures = nodes.stream()
                .filter(node -> node.state() == NodeState.LEFT && node.lifetime() == Lifetime.EPHEMERAL)
                .map(node -> new Departure(node.id(), node.name(), node.since()))
                .toList();
        var basis = new Basis(
                table,
                dismissed,
                departures,
                departures.isEmpty() ? 0 : state.events().lastNumber());
        if (basis.equals(evaluated)) {
            return;
        }
        evaluated = basis;
        var history = new TurnoverHistory(state.events().after(0));
        departures.forEach(each -> history.addPendingDeparture(each.node(), each.name(), each.time()));
        lost = new LostInstances(history.turnovers(), dismissed);
    }

    private Problem unreplaced(Turnover loss) {
        return new Problem(
                ProblemCode.INSTANCE_LOST,
                Severity.WARNING,
                loss.name(),
                (OfflineReason.of(loss.reason()) == OfflineReason.NOT_HEARD ? "lost before " : "lost at ")
                        + timeOf(loss) + " and not replaced: " + loss.reason(),
                "see its log, and start another instance; " + endOfWarning());
    }

    private Problem crashing(FailureSeries crashes, Turnover last) {
        return new Problem(
                ProblemCode.INSTANCES_CRASHING,
                Severity.WARNING,
                SUBJECT,
                "instances have exited without a graceful shutdown " + crashes.count() + " times since "
                        + crashes.first().truncatedTo(ChronoUnit.SECONDS) + ", most recently " + last.name() + ": "
                        + last.reason(),
                "see their logs and memory limits, and close AWA when an instance stops; " + endOfWarning());
    }

    private String endOfWarning() {
        return "this warning expires after " + LostInstances.SHOWN.toMinutes() + " minutes, or dismiss it with: "
                + context.name(Remedies.dismissLostInstances());
    }

    private static Instant timeOf(Turnover loss) {
        return loss.time().truncatedTo(ChronoUnit.SECONDS);
    }
}
