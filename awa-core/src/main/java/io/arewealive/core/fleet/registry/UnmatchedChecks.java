package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;

/** Reports scheduled checks whose nodes or service no longer exist. */
final class UnmatchedChecks {

    private UnmatchedChecks() {}

    static List<Problem> of(RegistrySnapshot records, ClusterStatus status) {
        if (!status.quorum()) {
            return List.of();
        }
        return records.checks().entrySet().stream()
                .flatMap(each -> each
                        .getValue()
                        .record()
                        .flatMap(check -> mismatch(check, records, status))
                        .map(why -> new Problem(
                                ProblemCode.CHECK_UNMATCHED,
                                Severity.WARNING,
                                SubjectKind.ofCheck(each.getKey()),
                                why,
                                "correct the check and schedule it again, or unschedule it"))
                        .stream())
                .limit(ServiceProblems.MAX_PROBLEMS)
                .toList();
    }

    private static Optional<String> mismatch(ScheduledCheck check, RegistrySnapshot records, ClusterStatus status) {
        if (status.nodes().stream().map(NodeStatus::name).noneMatch(check.nodes()::contains)) {
            return Optional.of("the check never runs: no node matches "
                    + String.join(",", check.nodes().patterns()));
        }
        return check.repairs()
                .filter(name -> !records.isKnown(Level.SERVICES.key(name)))
                .map(name -> "the check has nothing to repair: no node monitors the service " + name);
    }
}
