package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the writes for one package, together with their events. Each write is conditional on the records from which it
 * was built, so a write that arrives late has no effect.
 */
public record PackageWrites(PackageView view) {

    /**
     * Returns the change that stores a presence. If a problem appears or is resolved, the same change publishes the
     * event, so that no alert is lost.
     */
    public Change presence(Presence next) {
        Optional<Presence> previous = view.presence(next.node());
        List<KvWrite> writes = new ArrayList<>(List.of(requireDefinition(), put(next)));
        // If the package is stopped on the node, also mark that node's report as halted. Otherwise ImpliedPresence
        // would conclude from the report that the package may still be running there.
        if (!next.mayRun()) {
            previous.flatMap(this::reportOf)
                    .filter(PackageReport::mayRun)
                    .ifPresent(report -> writes.add(put(report.over(view.now()))));
        }
        return new Change(writes, event(previous, next).stream().toList());
    }

    private Optional<ClusterEventDraft> event(Optional<Presence> previous, Presence next) {
        boolean hadProblem = previous.flatMap(Presence::problem).isPresent();
        boolean isNewStray =
                next.isStray() && previous.filter(Presence::isStray).isEmpty();
        Optional<PackageReport> report = view.startedBeside(next.node()).isEmpty() ? reportOf(next) : Optional.empty();
        if (next.problem().isPresent()) {
            boolean isReported = hadProblem
                    || report.filter(each -> each.state() == PackageState.BLOCKED)
                            .isPresent();
            return isReported ? Optional.empty() : Optional.of(new PresenceEvents(view, next).problem());
        }
        if (isNewStray) {
            return Optional.of(new PresenceEvents(view, next).found());
        }
        boolean isReported =
                view.hasLease(next) && report.filter(each -> !each.mayRun()).isPresent();
        return hadProblem && !isReported ? Optional.of(new PresenceEvents(view, next).resolved()) : Optional.empty();
    }

    private Optional<PackageReport> reportOf(Presence presence) {
        return view.report().filter(report -> report.token() == presence.run().token());
    }

    /**
     * Returns the change that stores a report of the holder; empty if the report changes nothing. For a deleted
     * package, the change publishes the events but stores no record.
     */
    public Optional<Change> report(PackageReport report) {
        return PackageEvents.of(
                        view.name(), report, view.report(), view.desired().run())
                .map(events -> {
                    var change = new Change(List.of(new KvWrite.RequireLease(report.token())), events.notices());
                    return view.isDefined()
                            ? change.and(new Change(requireDefinition(), put(events.report())))
                            : change;
                });
    }

    /**
     * Returns the change that marks the package's report as blocked. This change replaces the write of a presence if
     * the node that blocks the package runs an older AWA version. Such a node can clear a blocked report itself, but
     * cannot clear a stored presence.
     */
    public Optional<Change> blockedReport(String why) {
        return view.report()
                .flatMap(last -> PackageEvents.of(
                        view.name(),
                        last.blocked(view.now(), why),
                        view.report(),
                        view.desired().run()))
                .map(events -> new Change(List.of(put(events.report())), events.notices()));
    }

    public KvWrite put(PackageReport report) {
        return PackageRecords.REPORTS.writeAt(
                view.records().revision(PackageRecords.REPORTS, view.name()), view.name(), report);
    }

    public KvWrite put(Presence presence) {
        return PresenceRecords.PRESENCES.writeAt(view.revisionOf(presence.node()), nameOf(presence.node()), presence);
    }

    public KvWrite delete(NodeId node) {
        return PresenceRecords.PRESENCES.deleteAt(view.revisionOf(node), nameOf(node));
    }

    public KvWrite requireUnchanged(NodeId node) {
        return new KvWrite.RequireRevision(PresenceRecords.PRESENCES.key(nameOf(node)), view.revisionOf(node));
    }

    private KvWrite requireDefinition() {
        return new KvWrite.RequireRevision(
                PackageRecords.DEFINITIONS.key(view.name()),
                view.records().revision(PackageRecords.DEFINITIONS, view.name()));
    }

    private String nameOf(NodeId node) {
        return PresenceRecords.nameOf(view.name(), node);
    }
}
