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
 * Builds the write that is made together with the alert "no node runs this package". The write does two things:
 *
 * <ul>
 *   <li>It publishes the package event for the alert.
 *   <li>It stores a {@link PackageReport} with {@code isMissed} set. This flag suppresses the events for further
 *       failures of the package.
 * </ul>
 *
 * <p>The node that writes the alerts submits this write. The package's candidates cannot be relied on to submit it,
 * because all of them may be unavailable.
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
        // Also store the ImpliedPresence, if there is one. An implied presence is derived from the old report, so it
        // would be lost when this change overwrites the report.
        view.implied().map(writes::put).ifPresent(all::add);
        return Optional.of(new Change(all, events.notices()));
    }
}
