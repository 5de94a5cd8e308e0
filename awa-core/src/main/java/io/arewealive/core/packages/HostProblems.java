package io.arewealive.core.packages;

import io.arewealive.core.packages.host.ControlFile;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.problems.Mutes;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Derives problems from the {@link HostFacts} of the nodes that are not lost: network links that are down, and package
 * files that differ.
 */
final class HostProblems {
    private HostProblems() {}

    static Stream<Problem> of(PackageView view) {
        List<Presence> known =
                view.presences().filter(each -> !view.isLost(each.node())).toList();
        return Stream.concat(
                known.stream()
                        .filter(each -> view.desired().run() && each.lacksLink())
                        .map(each -> Mutes.of(view.status()).apply(linkDown(view, each), view.nameOf(each))),
                differences(view, known).stream());
    }

    private static Problem linkDown(PackageView view, Presence presence) {
        return new Problem(
                ProblemCode.PACKAGE_LINK_DOWN,
                presence.mayRun() ? Severity.CRITICAL : Severity.WARNING,
                SubjectKind.PACKAGE.of(view.name()),
                view.definition().describeLinkLoss() + " on " + view.nameOf(presence)
                        + (presence.mayRun() ? ", where it runs, so clients may not reach it" : ""),
                "check the cable and the switch port"
                        + view.definition()
                                .ping()
                                .map(each -> ", and that " + each.ip() + " itself is up")
                                .orElse(""));
    }

    private static Optional<Problem> differences(PackageView view, List<Presence> known) {
        Map<String, String> variants = new TreeMap<>();
        for (Presence each : known) {
            String resources = each.host().facts().resources();
            if (!resources.isEmpty()) {
                variants.putIfAbsent(resources, view.nameOf(each) + " has " + resources);
            }
        }
        return variants.size() < 2
                ? Optional.empty()
                : Optional.of(new Problem(
                        ProblemCode.PACKAGE_FILES_DIFFER,
                        Severity.WARNING,
                        SubjectKind.PACKAGE.of(view.name()),
                        "its files define different resources: " + String.join("; ", variants.values()),
                        "copy the correct " + view.name() + ControlFile.EXTENSION + " to all hosts"));
    }
}
