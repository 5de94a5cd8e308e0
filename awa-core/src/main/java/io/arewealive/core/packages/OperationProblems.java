package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.packages.rules.Destinations;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.core.packages.rules.PackageRules;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the changes that an operator has requested for a package and that have not completed yet. */
final class OperationProblems {
    private static final Duration USUAL_STOP = Duration.ofMinutes(5);

    private OperationProblems() {}

    static Stream<Problem> of(PackageView view, Wording wording) {
        return Stream.of(
                        slowStop(view),
                        notDrained(view, wording),
                        waitingMove(view, wording),
                        pendingAddresses(view, wording))
                .flatMap(Optional::stream);
    }

    private static Optional<Problem> slowStop(PackageView view) {
        return view.stoppingSlowly().map(presence -> {
            SlowStop stop = presence.run().slowStop().orElseThrow();
            boolean isUsual = stop.since().plus(USUAL_STOP).isAfter(view.now());
            String node = view.nameOf(presence);
            return new Problem(
                    ProblemCode.PACKAGE_NOT_STOPPED,
                    isUsual ? Severity.INFO : Severity.CRITICAL,
                    SubjectKind.PACKAGE.of(view.name()),
                    stop.describe() + " on " + node + " since " + stop.since().truncatedTo(ChronoUnit.SECONDS)
                            + ", and fails after " + SlowStop.LIMIT.toMinutes() + " minutes",
                    isUsual ? "wait" : "to kill it, run on " + node + ": systemctl kill -s KILL '" + stop.unit() + "'");
        });
    }

    private static Optional<Problem> notDrained(PackageView view, Wording wording) {
        NodeStatus holder = view.held()
                .flatMap(held -> view.row(held.holder().node()))
                .filter(row -> row.maintenance()
                        .filter(window -> !window.wholeCluster())
                        .isPresent())
                .orElse(null);
        boolean runs =
                view.report().filter(report -> report.state().isRunning()).isPresent();
        if (holder == null || !runs || !isActive(view) || view.isLost(holder.id())) {
            return Optional.empty();
        }
        Destinations destinations = destinations(view);
        if (destinations.exist() || destinations.group().indexOf(view.name()) != 0) {
            return Optional.empty();
        }
        List<String> failed = destinations.failed().stream()
                .filter(node -> !node.equals(holder.name()))
                .toList();
        return Optional.of(pending(
                view,
                Severity.WARNING,
                holder.name() + " is not drained: the package stays there, because "
                        + (failed.isEmpty()
                                ? "no other node can run it"
                                : "its last start has failed on " + String.join(", ", failed)),
                failed.isEmpty()
                        ? "to see which nodes can run it: " + wording.name(Remedies.explainPackage(view.name()))
                        : "fix the cause there, then run: "
                                + wording.name(Remedies.movePackage(view.name(), failed.get(0)))));
    }

    private static Optional<Problem> waitingMove(PackageView view, Wording wording) {
        NodeStatus target = view.status().nodes().stream()
                .filter(row -> view.desired().move().equals(Optional.of(row.name())))
                .filter(row -> view.held()
                        .filter(held -> !held.holder().node().equals(row.id()))
                        .isPresent())
                .findFirst()
                .orElse(null);
        if (target == null
                || !isActive(view)
                || view.isLost(target.id())
                || !destinations(view).lacksLink(target.name())) {
            return Optional.empty();
        }
        return Optional.of(pending(
                view,
                Severity.INFO,
                "its move to " + target.name() + " is blocked, because that node's network link is down",
                "repair the link, or cancel the move: " + wording.name(Remedies.unbindPackage(view.name()))));
    }

    private static Optional<Problem> pendingAddresses(PackageView view, Wording wording) {
        return view.describePendingAddresses()
                .map(message -> pending(
                        view,
                        Severity.INFO,
                        message,
                        "move the package, or start it again after stopping it with: "
                                + wording.name(Remedies.stopPackage(view.name()))));
    }

    private static boolean isActive(PackageView view) {
        return view.status().quorum() && view.allowsTakeover();
    }

    private static Destinations destinations(PackageView view) {
        PackagesSnapshot packages = PackagesSnapshot.read(view.records(), view.status(), Map.of(), view.now());
        return new PackageRules(packages, new PackageRelations(packages.definitions()), any -> true)
                .destinations(view.name());
    }

    private static Problem pending(PackageView view, Severity severity, String message, String remedy) {
        return new Problem(
                ProblemCode.PACKAGE_CHANGE_PENDING, severity, SubjectKind.PACKAGE.of(view.name()), message, remedy);
    }
}
