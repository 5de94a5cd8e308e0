package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.ObservedProblems;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.packages.UnservedPackages;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles the alerts for failover packages that no node is running. For each such alert, computes the update of the
 * package's record and the package event to publish.
 */
record PackageAlarms(RecordSnapshot records, ClusterStatus status, ObservedProblems now) {

    /**
     * The extra delay before a new package is recorded as not running, because the package may be waiting for its
     * preferred node.
     */
    private static final Duration NEW_PACKAGE_DELAY = Duration.ofSeconds(5);

    /** Returns true if the alert for this problem would be published as an event of the affected package. */
    boolean announces(Report report) {
        return change(report).isPresent();
    }

    /** Returns the package record changes and events that are still pending for the given open alerts, by alert id. */
    Map<String, Change> of(List<Alert> open) {
        Map<String, Change> changes = new LinkedHashMap<>();
        open.forEach(alert -> change(alert.report()).ifPresent(change -> changes.put(alert.id(), change)));
        return changes;
    }

    private Optional<Change> change(Report report) {
        boolean isUnserved = report.key().code() == ProblemCode.PACKAGE_NOT_RUNNING
                && report.severity() == Severity.CRITICAL
                && now.problems().stream()
                        .anyMatch(each -> each.severity() == Severity.CRITICAL
                                && AlertKey.of(each).equals(report.key()));
        if (!isUnserved) {
            return Optional.empty();
        }
        boolean isRecent =
                report.since().plus(now.notifyHold()).plus(NEW_PACKAGE_DELAY).isAfter(now.time());
        return SubjectKind.PACKAGE
                .nameIn(report.problem().subject())
                .filter(name -> !isRecent || UnservedPackages.hasReport(name, records))
                .flatMap(name -> UnservedPackages.record(name, records, status, report.since()));
    }
}
