package io.arewealive.core.packages.rules;

import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Builds the packages section of the status from this node's copy of the records. */
public final class PackageSection {

    public static final String UNKNOWN_ON_LOST_NODE =
            "its node is lost, and it is unknown whether the package still runs there";

    private PackageSection() {}

    /** Returns the status of all defined packages as their holders report it, sorted by name. */
    public static List<PackageStatus> read(RecordSnapshot records, List<LeadershipStatus> leaderships) {
        return PackageRecords.names(records).stream()
                .map(name -> read(name, records, leaderships))
                .toList();
    }

    /**
     * Returns the status of all defined packages, sorted by name. The status also reflects the other nodes on which a
     * package may be running.
     */
    public static List<PackageStatus> read(
            RecordSnapshot records, List<LeadershipStatus> leaderships, ClusterStatus status) {
        return read(records, leaderships).stream()
                .map(each -> withPresences(each, new PackageView(each.name(), records, status, status.takenAt())))
                .toList();
    }

    private static PackageStatus withPresences(PackageStatus reported, PackageView view) {
        Optional<Presence> kept =
                view.kept().filter(each -> view.keepsRunning() && each.problem().isEmpty());
        if (kept.isPresent()) {
            return with(
                    reported,
                    PackageState.RUNNING,
                    kept.map(view::nameOf),
                    reported.token(),
                    view.report().map(PackageReport::since),
                    Optional.of("its server has left it running, and has not adopted it yet"));
        }
        Optional<Presence> obstacle = view.obstacle();
        if (obstacle.isPresent()) {
            return withObstacle(reported, view, obstacle.get());
        }
        // Prefer the holder's name in the node table, because the node may have been renamed.
        Optional<NodeStatus> holder = reported.token().isPresent()
                ? view.held().flatMap(held -> view.row(held.holder().node()))
                : Optional.empty();
        Optional<String> node = holder.map(NodeStatus::name).or(reported::node);
        Optional<Presence> awaited =
                view.unconfirmed().filter(each -> !view.hasLease(each)).findFirst();
        boolean isHalting =
                reported.state() == PackageState.HALTED && (reported.token().isPresent() || awaited.isPresent());
        Optional<String> unconfirmedStop = isHalting || reported.state() == PackageState.STARTING
                ? awaited.map(each -> "it is not known yet to be stopped on " + view.nameOf(each))
                : Optional.empty();
        Optional<String> problem = unconfirmedStop
                .or(reported::problem)
                .or(() -> view.stoppingSlowly()
                        .flatMap(each -> each.run().slowStop())
                        .map(SlowStop::describe))
                .or(view::describePendingAddresses);
        return with(
                reported,
                isHalting ? PackageState.HALTING : reported.state(),
                node,
                reported.token(),
                reported.since(),
                problem);
    }

    private static PackageStatus withObstacle(PackageStatus reported, PackageView view, Presence obstacle) {
        String node = view.nameOf(obstacle);
        String why = obstacle.problem().orElse(UNKNOWN_ON_LOST_NODE)
                + (view.row(obstacle.node()).isPresent() ? "" : " (" + view.describe(obstacle) + ")");
        if (view.startedBeside(obstacle.node()).isPresent()) {
            PackageState state = reported.state().isRunning() ? PackageState.DEGRADED : reported.state();
            return with(
                    reported,
                    state,
                    reported.node(),
                    reported.token(),
                    reported.since(),
                    Optional.of("it may also run on " + node + ": " + why));
        }
        OptionalLong token = view.hasLease(obstacle) ? reported.token() : OptionalLong.empty();
        Optional<Instant> since = reported.state() != PackageState.BLOCKED && view.isLost(obstacle.node())
                ? view.row(obstacle.node()).map(NodeStatus::since)
                : reported.since();
        return with(reported, PackageState.BLOCKED, Optional.of(node), token, since, Optional.of(why));
    }

    private static PackageStatus with(
            PackageStatus status,
            PackageState state,
            Optional<String> node,
            OptionalLong token,
            Optional<Instant> since,
            Optional<String> problem) {
        return new PackageStatus(
                status.name(),
                state,
                node,
                token,
                since,
                status.candidates(),
                status.addresses(),
                status.reasons(),
                problem);
    }

    private static PackageStatus read(String name, RecordSnapshot records, List<LeadershipStatus> leaderships) {
        Optional<PackageDefinition> definition = records.find(PackageRecords.DEFINITIONS, name);
        Optional<LeadershipStatus> leadership = leaderships.stream()
                .filter(each -> each.name().equals(PackageStatus.LEADERSHIP_PREFIX + name))
                .findFirst();
        Optional<PackageReport> report = PackageRecords.report(name, records);
        boolean runs = PackageRecords.desiredState(name, records).run();
        OptionalLong token = leadership.map(LeadershipStatus::token).orElse(OptionalLong.empty());
        if (token.isEmpty() && definition.filter(PackageDefinition::freezes).isPresent()) {
            long last = LeadershipController.tokenOf(PackageStatus.LEADERSHIP_PREFIX + name, records);
            token = last == 0
                    ? OptionalLong.empty()
                    : OptionalLong.of(last); // without a quorum, a frozen package keeps its last holder
        }
        OptionalLong current = token;
        boolean isCurrent = report.filter(said -> current.equals(OptionalLong.of(said.token())))
                .isPresent();
        boolean isStuck = token.isEmpty()
                && report.filter(said -> said.state() == PackageState.BLOCKED).isPresent();
        PackageState state = isCurrent || isStuck
                ? report.get().state()
                : token.isPresent() ? PackageState.STARTING : runs ? PackageState.WAITING : PackageState.HALTED;
        Optional<String> electionProblem =
                token.isEmpty() ? leadership.flatMap(LeadershipStatus::problem) : Optional.empty();
        return new PackageStatus(
                name,
                state,
                leadership
                        .flatMap(LeadershipStatus::leader)
                        .or(() -> report.map(PackageReport::node).filter(node -> !node.isEmpty())),
                token,
                isCurrent
                                || (token.isEmpty()
                                        && report.filter(said -> said.state() == state)
                                                .isPresent())
                        ? report.map(PackageReport::since)
                        : leadership.flatMap(LeadershipStatus::since),
                leadership.map(LeadershipStatus::candidates).orElse(List.of()),
                definition.map(PackageDefinition::addresses).orElse(List.of()).stream()
                        .map(ServiceAddress::toString)
                        .toList(),
                leadership.map(LeadershipStatus::reasons).orElse(List.of()),
                electionProblem.or(() -> report.flatMap(PackageReport::problem)));
    }

    /**
     * Returns true if the leadership belongs to a package. The problems of such a leadership are reported as package
     * problems.
     */
    public static boolean isOfPackage(String leadership) {
        return leadership.startsWith(PackageStatus.LEADERSHIP_PREFIX);
    }
}
