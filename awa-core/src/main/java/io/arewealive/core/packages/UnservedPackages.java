package io.arewealive.core.packages;

import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.packages.records.PackageEvents;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.PackageWrites;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the write that accompanies the alert "no node runs this package". The write publishes a package event. It also
 * stores a package report that suppresses the events for further failures. The node that writes the alerts makes this
 * write, because the package may have no available candidate that could make it.
 */
public final class UnservedPackages {

    private UnservedPackages() {}

    /** Returns true if any node has ever stored a report for the package. */
    public static boolean hasReport(String name, RecordSnapshot records) {
        return PackageRecords.report(name, records).isPresent();
    }

    /**
     * Returns the change that stores the report and publishes its event; empty if the report is already stored, or if
     * the package is not waiting for a node.
     *
     * @param since when the problem began
     */
    public static Optional<Change> record(String name, RecordSnapshot records, ClusterStatus status, Instant since) {
        var view = new PackageView(name, records, status, status.takenAt());
        Optional<PackageReport> last = view.report();
        String leadership = PackageController.LEADERSHIP + name;
        boolean isWaiting = view.allowsTakeover()
                && LeadershipController.tokenOf(leadership, records) == 0
                && view.obstacle().flatMap(Presence::problem).isEmpty();
        if (!isWaiting || last.filter(PackageReport::isMissed).isPresent()) {
            return Optional.empty();
        }
        var report = new PackageReport(
                PackageState.WAITING,
                last.map(PackageReport::node).orElse(""),
                0,
                since,
                List.of(),
                last.flatMap(PackageReport::problem),
                Optional.empty(),
                true,
                "",
                "");
        PackageEvents events = PackageEvents.missed(name, report);
        var writes = new PackageWrites(view);
        List<KvWrite> all = new ArrayList<>(List.of(
                new KvWrite.RequireRevision(LeadershipController.holderKey(leadership), 0),
                writes.put(events.report())));
        // Also store the ImpliedPresence, if there is one. That presence is derived from the report that this change
        // overwrites, so it would otherwise be lost.
        view.implied().map(writes::put).ifPresent(all::add);
        return Optional.of(new Change(all, events.notices()));
    }
}
