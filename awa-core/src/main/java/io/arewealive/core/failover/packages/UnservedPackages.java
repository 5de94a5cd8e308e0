package io.arewealive.core.failover.packages;

import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.packages.records.DesiredPackageState;
import io.arewealive.core.failover.packages.records.PackageEvents;
import io.arewealive.core.failover.packages.records.PackageRecords;
import io.arewealive.core.failover.packages.records.PackageReport;
import io.arewealive.core.failover.packages.records.PackageView;
import io.arewealive.core.failover.packages.records.PackageWrites;
import io.arewealive.core.failover.packages.records.Presence;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports once that no node runs a package that should run, when that has lasted longer than {@code awa.notify.hold}. The leader of the log
 * does this, because possibly no candidate for the package is available.
 */
public final class UnservedPackages {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    /** A new package may wait this long for its preferred node. */
    private static final Duration NEW_PACKAGE_DELAY = Duration.ofSeconds(5);

    private final ControllerContext context;
    /** When each package was first seen without a holder, by the monotonic clock. */
    private final Map<String, Long> vacant = new HashMap<>();

    /** Creates an instance that is inactive until {@link #update} is called. */
    public UnservedPackages(ControllerContext context) {
        this.context = context;
    }

    /** Evaluates the latest snapshot. Called from the event loop only; returns immediately. */
    public void update() {
        NodeSnapshot snapshot = context.snapshot().get();
        ClusterStatus status = snapshot.status();
        if (status.leader().filter(status.viewer()::equals).isEmpty()) {
            vacant.clear();
            return;
        }
        RecordSnapshot records = context.records().snapshot();
        List<String> names = PackageRecords.names(records);
        vacant.keySet().retainAll(names);
        for (String name : names) {
            DesiredPackageState desired = PackageRecords.desiredState(name, records);
            if (LeadershipController.tokenOf(PackageController.LEADERSHIP + name, records) != 0
                    || !desired.run()
                    || desired.restAt(context.wall().get()).isPresent()) {
                vacant.remove(name);
            } else {
                reportIfUnserved(name, records, snapshot);
            }
        }
    }

    private void reportIfUnserved(String name, RecordSnapshot records, NodeSnapshot snapshot) {
        long now = context.nanos().getAsLong();
        long since = vacant.computeIfAbsent(name, unused -> now);
        Optional<PackageReport> last = PackageRecords.report(name, records);
        Duration hold = ReplicatedSettings.of(snapshot.settings())
                .notifyHold()
                .plus(last.isEmpty() ? NEW_PACKAGE_DELAY : Duration.ZERO);
        if (now - since < hold.toNanos() || last.filter(PackageReport::isMissed).isPresent()) {
            return;
        }
        var view =
                new PackageView(name, records, snapshot.status(), context.wall().get());
        if (view.obstacle().flatMap(Presence::problem).isPresent()) { // it has an alert of its own
            return;
        }
        vacant.put(name, now); // if this write is lost, it is repeated after the same time
        var report = new PackageReport(
                PackageState.WAITING,
                last.map(PackageReport::node).orElse(""),
                0,
                context.wall().get().minusNanos(now - since),
                List.of(),
                last.flatMap(PackageReport::problem),
                Optional.empty(),
                true,
                "",
                "");
        PackageEvents events = PackageEvents.missed(name, report);
        var writes = new PackageWrites(view);
        List<KvWrite> all =
                new ArrayList<>(List.of(new KvWrite.RequireRevision(holder(name), 0), writes.put(events.report())));
        view.implied().map(writes::put).ifPresent(all::add); // the report that implies it is overwritten
        context.store().submit(new Change(all, events.notices()).firstTransaction(), WRITE_TIMEOUT, outcome -> {});
    }

    private static String holder(String name) {
        return LeadershipController.holderKey(PackageController.LEADERSHIP + name);
    }
}
