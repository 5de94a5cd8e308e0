package io.arewealive.core.fleet.registry;

import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.PackageStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A reason why a failover package is not running, or does not need to run. While the reason applies, failures of the
 * package's services are expected and raise no alerts. If the reason is itself a problem, the problem is reported for
 * the package instead of its services.
 *
 * @param until when the reason expires
 */
public record IdlePackage(String cause, Instant until) {

    /** Returns the reasons why a package is idle, with the most informative reason first. */
    static List<IdlePackage> of(String name, RecordSnapshot records) {
        if (records.find(PackageRecords.DEFINITIONS, name).isEmpty()) {
            return List.of();
        }
        List<IdlePackage> causes = new ArrayList<>();
        PackageRecords.desiredState(name, records)
                .rest()
                .ifPresent(window ->
                        causes.add(new IdlePackage("its package " + name + " is in maintenance", window.until())));
        long token = LeadershipController.tokenOf(PackageStatus.LEADERSHIP_PREFIX + name, records);
        if (PackageRecords.report(name, records)
                .filter(report -> report.token() == token && report.state().isRunning())
                .isEmpty()) {
            causes.add(new IdlePackage("its package " + name + " is not running", Instant.MAX));
        }
        return causes;
    }
}
