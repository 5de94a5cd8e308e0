package io.arewealive.http.page;

import io.arewealive.internal.SubjectKind;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Estimates when a problem began, usually as the time at which the problem's subject entered its current state. */
final class ProblemTimes {

    private final Map<String, Instant> bySubject = new HashMap<>();
    private final Optional<Instant> quorumLost;
    private final List<Instant> maintenanceEnds;

    ProblemTimes(ClusterStatus status, Past past) {
        this.quorumLost = past.quorumLost();
        this.maintenanceEnds = status.nodes().stream()
                .flatMap(node -> node.maintenance().stream())
                .map(MaintenanceWindow::until)
                .distinct()
                .toList();
        status.nodes().stream()
                .filter(node -> node.state() != NodeState.ONLINE)
                .forEach(node -> bySubject.put(node.name(), node.since()));
        // For a failing job, use the time of its alert. The job's last run shows only the latest failure, not the
        // first.
        bySubject.putAll(past.jobAlerts());
        var sections = status.sections();
        sections.of(Section.PACKAGES)
                .forEach(each ->
                        each.since().ifPresent(since -> bySubject.put(SubjectKind.PACKAGE.of(each.name()), since)));
        sections.of(Section.SERVICES).forEach(each -> bySubject.put(SubjectKind.SERVICE.of(each.name()), each.since()));
        sections.of(Section.INSTANCES)
                .forEach(each -> bySubject.put(SubjectKind.MACHINE.of(each.name()), each.since()));
        sections.of(Section.CHECKS).forEach(each -> bySubject.put(SubjectKind.ofCheck(each.subject()), each.since()));
        sections.of(Section.HEALTH_CHECKS).stream()
                .filter(each -> each.state().isFailing())
                .forEach(each -> bySubject.merge(
                        SubjectKind.HEALTH_CHECK.of(each.name()),
                        each.since(),
                        (one, other) -> one.isBefore(other) ? one : other));
        sections.of(Section.DRIVERS).forEach(each -> bySubject.put("driver " + each.name(), each.since()));
        sections.of(Section.ACTIONS)
                .forEach(each -> bySubject.put(SubjectKind.ACTION.of(Long.toString(each.id())), each.since()));
    }

    /** Returns when the problem began, or empty if that is unknown. */
    Optional<Instant> since(Problem problem) {
        return problem.code() == ProblemCode.NO_QUORUM
                ? quorumLost
                : Optional.ofNullable(bySubject.get(problem.subject()));
    }

    /** Returns the times that the message of the problem can name: its start, or the end of a maintenance window. */
    List<Instant> namedBy(Problem problem) {
        return problem.code() == ProblemCode.MAINTENANCE
                ? maintenanceEnds
                : since(problem).stream().toList();
    }
}
