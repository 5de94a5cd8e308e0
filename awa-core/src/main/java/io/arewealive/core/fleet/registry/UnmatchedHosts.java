package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ServiceHomes;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;

/**
 * Reports services whose commands no node may run, so that operators can fix the settings before the commands are
 * needed.
 */
final class UnmatchedHosts {

    private UnmatchedHosts() {}

    static List<Problem> of(Map<String, ServiceRecord> records, ServiceHomes homes) {
        return records.entrySet().stream()
                .flatMap(each -> homes
                        .findRefusedEverywhere(each.getKey())
                        .map(type -> problem(
                                Level.nameIn(each.getKey()),
                                each.getValue().info().host(),
                                type))
                        .stream())
                .limit(ServiceProblems.MAX_PROBLEMS)
                .toList();
    }

    private static Problem problem(String name, String host, ActionType type) {
        return new Problem(
                ProblemCode.SERVICE_HOST_UNMATCHED,
                Severity.WARNING,
                SubjectKind.SERVICE.of(name),
                "no node can " + type.word()
                        + " it: several nodes have a local command for that, and the service's host " + host
                        + " matches none of them",
                "set awa.services." + name
                        + ".host to the name or address of its node, or keep the commands only on that node;"
                        + " if they work from any node, set awa.services." + name + ".commands=anywhere");
    }
}
