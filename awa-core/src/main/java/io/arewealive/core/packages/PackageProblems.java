package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.core.packages.rules.PackageMachine;
import io.arewealive.core.packages.rules.PackageSection;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the package problems that the cluster status shows. */
public final class PackageProblems {
    /** How long the election after a clean stop may take. */
    private static final Duration HANDOVER = Duration.ofSeconds(5);

    private PackageProblems() {}

    /**
     * Returns the problems to report to operators. Without a quorum, waiting packages are skipped, because this node
     * cannot tell whether another node runs them.
     */
    public static List<Problem> of(
            List<PackageStatus> packages, RecordSnapshot records, ClusterStatus status, Wording wording) {
        return packages.stream()
                .filter(each -> status.quorum() || each.state() != PackageState.WAITING)
                .flatMap(each -> {
                    var view = new PackageView(each.name(), records, status, status.takenAt());
                    Optional<Problem> worst = twice(view, wording)
                            .or(() -> rest(each, records, status, wording))
                            .or(() -> blocked(view, wording))
                            .or(() -> awaited(view))
                            .or(() -> problem(each, view, wording));
                    return Stream.concat(
                            Stream.of(
                                            bound(each, records, wording),
                                            worst,
                                            overruled(view),
                                            stoppedInMaintenance(view, wording))
                                    .flatMap(Optional::stream),
                            Stream.of(
                                            unusableElsewhere(view),
                                            HostProblems.of(view),
                                            OperationProblems.of(view, wording),
                                            StandbyProblems.of(view),
                                            StorageProblems.of(view))
                                    .flatMap(all -> all));
                })
                .toList();
    }

    /** Returns the problems of a package that this node cannot store, and that other nodes therefore cannot see. */
    static List<Problem> unrecorded(String name, PackageMachine machine, ClusterStatus status) {
        List<Problem> problems = new ArrayList<>();
        Optional<String> stopProblem = machine.stopProblem();
        if (stopProblem.isPresent() && !status.quorum()) {
            problems.add(new Problem(
                    ProblemCode.PACKAGE_NOT_STOPPED,
                    Severity.CRITICAL,
                    SubjectKind.PACKAGE.of(name),
                    "it is not stopped on " + status.viewer()
                            + ", which has no quorum, so another node may run it, too: " + stopProblem.get(),
                    "stop it there manually"));
        }
        machine.refusal()
                .ifPresent(why -> problems.add(new Problem(
                        ProblemCode.PACKAGE_NOT_RECORDED,
                        Severity.CRITICAL,
                        SubjectKind.PACKAGE.of(name),
                        "its state cannot be recorded, so it cannot start or move: " + why,
                        "fix the cause; the write is retried automatically")));
        return problems;
    }

    /**
     * Returns a problem for each other node whose record says that it cannot run the package. This node is omitted,
     * because it reports its own defect directly instead of reading it from its record. A record contains a node's
     * defect only while the package is stopped on the node.
     */
    private static Stream<Problem> unusableElsewhere(PackageView view) {
        return view.others()
                .filter(each -> !view.isLost(each.node()) && !each.isFenced())
                .flatMap(each ->
                        each
                                .defect()
                                .map(why -> unusable(view.name(), view.nameOf(each), why, view.status()))
                                .stream());
    }

    static Problem unusable(String name, String node, String why, ClusterStatus status) {
        var problem = new Problem(
                ProblemCode.PACKAGE_UNUSABLE,
                Severity.WARNING,
                SubjectKind.PACKAGE.of(name),
                node + " does not start it: " + why,
                "fix the cause on " + node + ", which retries every few seconds");
        return Mutes.of(status).apply(problem, node);
    }

    static Problem fenceRejected(String name, String why) {
        return new Problem(
                ProblemCode.FENCE_UNAVAILABLE,
                Severity.WARNING,
                SubjectKind.PACKAGE.of(name),
                why,
                "correct the script on all hosts");
    }

    /**
     * Replaces the remedy of an offline-node problem if AWA itself has powered the node off. Returns any other problem
     * unchanged.
     */
    public static Problem explainFenced(Problem problem, RecordSnapshot records, ClusterStatus status) {
        boolean isFenced = problem.code() == ProblemCode.NODE_OFFLINE
                && status.nodes().stream()
                        .filter(row -> row.name().equals(problem.subject()))
                        .flatMap(row -> PackageRecords.names(records).stream()
                                .map(name -> PresenceRecords.nameOf(name, row.id())))
                        .flatMap(name -> records.find(PresenceRecords.PRESENCES, name).stream())
                        .anyMatch(Presence::isFenced);
        return isFenced
                ? new Problem(
                        problem.code(),
                        problem.severity(),
                        problem.subject(),
                        problem.message(),
                        "AWA has powered off its host to take over its packages; power it on, and see its log for the cause")
                : problem;
    }

    /**
     * Returns true if the problem is a crash warning for a package that has been deleted. The event loop derives crash
     * warnings from events alone, so it does not notice the deletion.
     */
    public static boolean isOfDeletedPackage(Problem problem, RecordSnapshot records) {
        return problem.code() == ProblemCode.PACKAGE_FAILED
                && PackageRecords.names(records).stream()
                        .noneMatch(name -> problem.subject().equals(SubjectKind.PACKAGE.of(name)));
    }

    /** Reminds operators that the last {@code awa package move} still applies. */
    private static Optional<Problem> bound(PackageStatus each, RecordSnapshot records, Wording wording) {
        return PackageRecords.desiredState(each.name(), records)
                .move()
                .map(node -> new Problem(
                        ProblemCode.PACKAGE_BOUND,
                        Severity.INFO,
                        SubjectKind.PACKAGE.of(each.name()),
                        "bound to " + node + " by an operator: it returns there when that node has been back for 10 s",
                        "to cancel that: " + wording.name(Remedies.unbindPackage(each.name()))));
    }

    private static Optional<Problem> rest(
            PackageStatus each, RecordSnapshot records, ClusterStatus status, Wording wording) {
        return PackageRecords.desiredState(each.name(), records)
                .restAt(status.takenAt())
                .map(rest -> new Problem(
                        ProblemCode.MAINTENANCE,
                        Severity.INFO,
                        SubjectKind.PACKAGE.of(each.name()),
                        "in maintenance until " + rest.until().truncatedTo(ChronoUnit.SECONDS)
                                + (rest.reason().isEmpty() ? "" : " (" + rest.reason() + ")")
                                + ": it is not checked, and no other node takes over"
                                + (PackageRecords.desiredState(each.name(), records)
                                                .keepsRunning()
                                        ? "; it keeps running when its server stops"
                                        : ""),
                        "it expires automatically; to end it now: "
                                + wording.name(
                                        Remedies.endMaintenanceFor(PackageController.LEADERSHIP + each.name()))));
    }

    private static Optional<Problem> stoppedInMaintenance(PackageView view, Wording wording) {
        if (!view.isInMaintenance()
                || !view.desired().run()
                || !view.status().quorum()
                || view.presences().anyMatch(Presence::mayRun)) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.PACKAGE_NOT_RUNNING,
                Severity.WARNING,
                SubjectKind.PACKAGE.of(view.name()),
                "AWA has stopped it, and starts it "
                        + (view.resumption().isPresent()
                                ? "again when all its servers and the packages that must start before it are running"
                                : "only after its maintenance"),
                "to start it now: "
                        + wording.name(Remedies.endMaintenanceFor(PackageController.LEADERSHIP + view.name()))));
    }

    private static Optional<Problem> twice(PackageView view, Wording wording) {
        return view.obstacle()
                .flatMap(other -> view.startedBeside(other.node())
                        .map(holder -> new Problem(
                                ProblemCode.PACKAGE_RUNS_TWICE,
                                Severity.CRITICAL,
                                SubjectKind.PACKAGE.of(view.name()),
                                "it runs on " + view.nameOf(holder) + ", and may also run on " + view.nameOf(other)
                                        + ": " + other.problem().orElse(PackageSection.UNKNOWN_ON_LOST_NODE),
                                "stop it on " + view.nameOf(other) + " manually, and check its data; or "
                                        + force(view, wording))));
    }

    /**
     * Returns the problem that explains why no other node takes the package over. A failed stop is reported here only
     * if its node has been deleted. If the node still exists, {@link #problem} derives the problem from the package
     * state.
     */
    private static Optional<Problem> blocked(PackageView view, Wording wording) {
        return view.obstacle()
                .filter(each -> each.state() != Presence.State.STOP_FAILED
                        || view.row(each.node()).isEmpty())
                .map(each -> {
                    String node = view.describe(each);
                    String remedy = (each.failedFences() > 0
                                            && view.namesake(each).isEmpty()
                                    ? "repair the fence, which is retried; or "
                                    : "")
                            + view.row(each.node())
                                    .map(row -> (view.isLost(row.id()) ? "start " : "see the log of ") + node + "; or ")
                                    .orElse("")
                            + force(view, wording);
                    if (view.hasLease(each) && each.failedFences() == 0) {
                        return new Problem(
                                ProblemCode.PACKAGE_BLOCKED,
                                Severity.CRITICAL,
                                SubjectKind.PACKAGE.of(view.name()),
                                node
                                        + " holds it and is lost, so it is unknown whether it still runs, and no other node takes over",
                                remedy);
                    }
                    return new Problem(
                            ProblemCode.PACKAGE_BLOCKED,
                            Severity.CRITICAL,
                            SubjectKind.PACKAGE.of(view.name()),
                            "it may still run on " + node + ", so no other node starts it: "
                                    + each.problem().orElse(PackageSection.UNKNOWN_ON_LOST_NODE)
                                    + (each.failedFences() > 0
                                                    && view.namesake(each).isPresent()
                                            ? "; fencing is not retried, because another node has its name"
                                            : ""),
                            remedy);
                });
    }

    /**
     * Returns a warning if the package's holder is lost but its lease has not expired yet. The warning is needed
     * because the package state shows the holder's last report until the lease expires. With the timeouts that resource
     * agents recommend, the lease can take minutes to expire.
     */
    private static Optional<Problem> awaited(PackageView view) {
        return view.presences()
                .filter(each -> view.status().quorum()
                        && each.state() == Presence.State.STARTED
                        && view.hasLease(each)
                        && view.isLost(each.node()))
                .findFirst()
                .map(each -> new Problem(
                        ProblemCode.PACKAGE_NODE_LOST,
                        Severity.WARNING,
                        SubjectKind.PACKAGE.of(view.name()),
                        "its state is unknown, because its node is lost: " + view.nameOf(each),
                        afterLease(view, each)));
    }

    private static String afterLease(PackageView view, Presence lost) {
        if (!view.desired().run()) {
            return "start that node, which confirms the stop";
        }
        if (view.candidates().stream().allMatch(view::isLost)) {
            return "start that node, or another one that can run the package";
        }
        if (lost.run().guard().byAgent()) {
            return "wait: another node fences that host, and then takes over";
        }
        return "wait: another node takes over after awa.lease and "
                + lost.run()
                        .guard()
                        .leaseExtension(view.definition())
                        .plus(lost.run().guard().resetTime())
                        .toSeconds()
                + " s";
    }

    private static String force(PackageView view, Wording wording) {
        return "if you are sure that it is not running there: " + wording.name(Remedies.forceMove(view.name()));
    }

    private static Optional<Problem> overruled(PackageView view) {
        return view.presences()
                .filter(each -> each.state() == Presence.State.OVERRULED
                        && !view.isLost(each.node())
                        && each.host().incarnation() != 0)
                .findFirst()
                .map(each -> new Problem(
                        ProblemCode.PACKAGE_UNCONFIRMED,
                        Severity.WARNING,
                        SubjectKind.PACKAGE.of(view.name()),
                        "an operator has declared it stopped on " + view.nameOf(each)
                                + ", but that node does not confirm it",
                        "repair its stop and status commands there; until then that node does not start it"));
    }

    private static boolean isBeingHandedOver(PackageView view) {
        return !view.candidates().stream().allMatch(view::isLost)
                && view.report()
                        .filter(last -> last.state() == PackageState.HALTED && !last.isMissed())
                        .filter(last ->
                                Duration.between(last.since(), view.now()).abs().compareTo(HANDOVER) < 0)
                        .isPresent();
    }

    private static Optional<Problem> problem(PackageStatus each, PackageView view, Wording wording) {
        if (each.state() == PackageState.DEGRADED
                && view.presences().filter(view::hasLease).anyMatch(Presence::lacksLink)) {
            return Optional.empty(); // HostProblems reports the lost link
        }
        String subject = SubjectKind.PACKAGE.of(each.name());
        if (each.state() == PackageState.WAITING && isBeingHandedOver(view)) {
            return Optional.of(new Problem(
                    ProblemCode.PACKAGE_NOT_RUNNING,
                    Severity.INFO,
                    subject,
                    "it has stopped, and its next node is being elected",
                    "wait a few seconds"));
        }
        String explain = wording.name(Remedies.explainPackage(each.name()));
        return switch (each.state()) {
            case BLOCKED ->
                Optional.of(new Problem(
                        ProblemCode.PACKAGE_NOT_STOPPED,
                        Severity.CRITICAL,
                        subject,
                        "it cannot be stopped on " + each.node().orElse("its node") + ", so no other node takes over: "
                                + each.problem().orElse(""),
                        "stop it there manually, and it moves within seconds; if the host of "
                                + each.node().orElse("its node") + " is permanently lost: "
                                + wording.name(Remedies.forceMove(each.name()))));
            case WAITING ->
                Optional.of(new Problem(
                        ProblemCode.PACKAGE_NOT_RUNNING,
                        Severity.CRITICAL,
                        subject,
                        "it is not running on any node"
                                + each.problem()
                                        .map(last -> "; last problem: " + last)
                                        .orElse(""),
                        "to see which nodes can run it: " + explain));
            case DEGRADED, FAILING, FAILED ->
                Optional.of(new Problem(
                        ProblemCode.PACKAGE_FAILED,
                        Severity.WARNING,
                        subject,
                        "it has a problem: " + each.problem().orElse(""),
                        "see " + explain));
            case STARTING ->
                view.lastFailure()
                        .map(why -> new Problem(
                                ProblemCode.PACKAGE_FAILED,
                                Severity.WARNING,
                                subject,
                                "it is restarting after a failure: " + why,
                                "see " + explain));
            case RUNNING, HALTING, HALTED -> Optional.empty();
        };
    }
}
