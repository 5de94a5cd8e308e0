package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether and how this node competes for a package. Every node evaluates the same records.
 *
 * @param packages the state of all packages
 * @param relations the start order and placement of all packages
 * @param canRun tests whether this node has a usable control for a package
 */
public record PackageRules(PackagesSnapshot packages, PackageRelations relations, Predicate<String> canRun) {

    private static final int MOVED_PRIORITY = 2_000;

    private static final int GROUP_PRIORITY = 1_500;
    private static final int FAILED_START_PRIORITY = -1;
    private static final int NO_LINK_PRIORITY = -2;
    private static final Duration FAILBACK_DELAY = Duration.ofSeconds(10);

    /**
     * How long a better link on another node must persist before a package moves. The nodes' links do not fail or
     * return at the same moment, even if they share a switch.
     */
    private static final Duration LINK_DELAY = Duration.ofSeconds(2);

    /**
     * How long a package of a group must be unusable on this node before the whole group moves. The delay gives the
     * node time to receive the file of a new package, or to probe the package again on a file system that has just been
     * mounted.
     */
    private static final Duration UNUSABLE_DELAY = Duration.ofSeconds(15);

    /** How long a node waits before it claims a package again that has failed on that node. */
    static final Duration FAILURE_PAUSE = Duration.ofMinutes(1);

    /** How long a package must run for its start to count as a success. */
    static final Duration PROBATION = Duration.ofMinutes(1);

    /**
     * A reason to move a package to another node, although this node can run the package.
     *
     * @param reason identifies the move. The package moves only once for each reason, so a package that fails on the
     *     other node and returns is not moved again
     * @param steady how long the reason must persist before the move
     * @param rest how long this node waits before it claims the package again
     */
    record Move(String reason, Duration steady, Duration rest) {}

    /**
     * Returns the options for the election; empty if this node should not participate.
     *
     * @param mayReturn see {@link MaintenanceMove}
     * @param isObeyed tests whether a predecessor is currently required to be running
     */
    Optional<LeadershipOptions> options(String name, boolean mayReturn, Predicate<String> isObeyed) {
        PackageView view = packages.view(name);
        Optional<NodeId> keeper = view.kept().map(Presence::node).filter(node -> !view.isLost(node));
        // If a node has left the package running during its server restart, only that node is a candidate. The node
        // needs the lease to adopt the package, even if it only adopts the package to stop it.
        if (keeper.isPresent()) {
            return keeper.filter(packages.status().viewerId()::equals).map(any -> options(MOVED_PRIORITY));
        }

        // A package in maintenance stays where it is, so only the node that holds it or is about to restart it is a
        // candidate.
        if (desiredState(name).run() && isInMaintenance(name)) {
            return isHere(name) || isResuming(name)
                    ? Optional.of(options(priority(name, packages.self())))
                    : Optional.empty();
        }
        return desiredState(name).run()
                        && isAllowed(name)
                        && canStartOrContinue(name)
                        && !isKeptAwayByMaintenance(name, mayReturn)
                        && !yieldsToReturningNode(name)
                        && relations.predecessors(name).stream()
                                .filter(isObeyed)
                                .allMatch(this::runs)
                        && isPlacedHere(name)
                ? Optional.of(
                        options(lacksLink(name, packages.self()) ? NO_LINK_PRIORITY : priority(name, packages.self())))
                : Optional.empty();
    }

    /** Returns true if this process is about to restart the package during its maintenance; see {@code Resumption}. */
    boolean isResuming(String name) {
        NodeId self = packages.status().viewerId();
        return packages.view(name)
                        .resumption()
                        .filter(each -> each.isDue()
                                && each.node().equals(self)
                                && each.incarnation() == packages.incarnationOf(self))
                        .isPresent()
                && canResume(name);
    }

    /**
     * Returns true if this node can restart the package while the package is in maintenance. Among other conditions,
     * all other nodes must be available to probe the package. An unavailable node's record does not prove that the
     * package is stopped on that node, because an operator may have started the package there manually during the
     * maintenance.
     */
    boolean canResume(String name) {
        PackageView view = packages.view(name);
        boolean canAllProbe = view.others()
                .map(Presence::node)
                .filter(node -> view.definition().scripted() && view.row(node).isPresent())
                .allMatch(node -> !view.isLost(node) && packages.incarnationOf(node) != 0);
        return canAllProbe && isAllowed(name) && havePredecessorsStarted(name) && isPlacedHere(name);
    }

    private static LeadershipOptions options(int priority) {
        return new LeadershipOptions(priority, false, Optional.empty());
    }

    private boolean isInMaintenance(String name) {
        return desiredState(name).restAt(packages.wall()).isPresent();
    }

    /** Returns whether operators allow the package on this node. */
    private boolean isAllowed(String name) {
        return isAllowed(name, packages.self());
    }

    /**
     * Returns whether this node can start the package, or already runs it. A running package continues while its
     * control script cannot be read, for example because it is being edited.
     */
    private boolean canStartOrContinue(String name) {
        return canRun.test(name) || isHere(name);
    }

    private boolean isAllowed(String name, String node) {
        List<String> nodes = plan(name).nodes();
        return (nodes.isEmpty() || nodes.contains(node)) && !desiredState(name).isBanned(node, packages.wall());
    }

    /**
     * Returns true if this node must not run the package because the node is in maintenance. A node in maintenance
     * starts no packages, and hands over its running packages unless no other node can run them. As an exception, the
     * node takes a package back during the {@link MaintenanceMove} if the package has failed on all other nodes.
     */
    private boolean isKeptAwayByMaintenance(String name, boolean mayReturn) {
        if (!packages.isNode(packages.self(), PackagesSnapshot::isInMaintenance)) {
            return false;
        }
        Destinations destinations = destinations(name);
        if (isHere(name)) { // the rest of a group follows its first package
            return group(name).get(0).equals(name) && destinations.exist() && !isPinned(name);
        }
        return !mayReturn || destinations.exist() || destinations.failed().isEmpty();
    }

    /**
     * Returns true if this node should withdraw from the election in favor of a node in maintenance. That is the case
     * if the package has failed on this node, and the node in maintenance offers to take the package back.
     *
     * <p>The withdrawal is needed because a node in maintenance comes last in the election. Nodes whose starts take a
     * long time to fail would otherwise take turns forever.
     */
    private boolean yieldsToReturningNode(String name) {
        Destinations destinations = destinations(name);
        return destinations.hasFailedOn(packages.self())
                && destinations.hasReturningNode()
                && !isHere(name)
                && !isBoundTo(name, packages.self());
    }

    private boolean isBoundTo(String name, String node) {
        return desiredState(name).move().filter(node::equals).isPresent();
    }

    public Destinations destinations(String name) {
        return new Destinations(packages, group(name));
    }

    /**
     * Returns whether the package, or another one of its group on this node, is in maintenance and so does not move.
     */
    private boolean isPinned(String name) {
        return isInMaintenance(name) || group(name).stream().anyMatch(each -> isInMaintenance(each) && isHere(each));
    }

    private Stream<String> readyNodes(String name) {
        return packages.candidates(name).stream().filter(node -> isReadyFor(name, node));
    }

    private boolean hasReadyNode(String name) {
        return readyNodes(name).findAny().isPresent();
    }

    /** Returns true if all predecessors of the package are running. */
    private boolean havePredecessorsStarted(String name) {
        return relations.predecessors(name).stream().allMatch(this::runs);
    }

    /**
     * Returns true if the package is running or halting. A halting package counts because it waits for its dependent
     * packages to stop.
     */
    boolean hasStarted(String name) {
        PackageStatus status = packages.packages().get(name);
        return runs(name) || (status != null && status.state() == PackageState.HALTING);
    }

    boolean runs(String name) {
        return Optional.ofNullable(packages.packages().get(name))
                .map(PackageStatus::state)
                .filter(PackageState::isRunning)
                .isPresent();
    }

    private boolean isPlacedHere(String name) {
        List<String> group = group(name);
        String chooses = group.get(0);
        if (!chooses.equals(name)) {
            // This package runs where the first package of its group runs. If this package is already running here, it
            // stays until another node holds the first package.
            return (isHere(chooses) || (isHere(name) && packages.holder(chooses).isEmpty())) && isFree(name);
        }
        return group.stream()
                .allMatch(each -> isAllowed(each) && (isHere(name) || canStartOrContinue(each)) && isFree(each));
    }

    /** Returns the packages that should run together with this one, including itself. */
    private List<String> group(String name) {
        return relations.group(name).stream()
                .filter(each -> each.equals(name) || desiredState(each).run())
                .toList();
    }

    /**
     * Returns true if no {@code apart} constraint keeps the package off this node. If two packages that must run apart
     * are both here already, the package that comes first in the start order may stay.
     */
    private boolean isFree(String name) {
        return relations.apart(name).stream()
                .noneMatch(other -> isHere(other) && !(isHere(name) && relations.precedes(name, other)));
    }

    private boolean isHere(String name) {
        return packages.holder(name)
                .filter(holder -> holder.node().equals(packages.status().viewerId())
                        && holder.start() == packages.incarnationOf(holder.node()))
                .isPresent();
    }

    /** Returns why the package should move to another node, if it should. */
    Optional<Move> findMove(String name) {
        boolean allRest = packages.isNode(
                packages.self(),
                node -> node.maintenance()
                        .filter(MaintenanceWindow::wholeCluster)
                        .isPresent());
        if (allRest || isPinned(name)) {
            return Optional.empty();
        }
        List<String> linked = nodesWithBetterLink(name);
        if (!linked.isEmpty()) {
            return Optional.of(new Move("only " + linked + " have a link", LINK_DELAY, Duration.ZERO));
        }
        Optional<String> bound = desiredState(name).move().filter(to -> isReadyFor(name, to));
        if (bound.isPresent()) {
            boolean isSteady = packages.isNode(
                    bound.get(),
                    node -> Duration.between(node.since(), packages.wall()).compareTo(FAILBACK_DELAY) >= 0);
            return Optional.of(new Move(
                    "moved at " + packages.desired(name).revision(),
                    isSteady ? Duration.ZERO : FAILBACK_DELAY,
                    Duration.ZERO));
        }
        return failedBeside(name).or(() -> unusableBeside(name)).or(() -> better(name));
    }

    /**
     * Returns the candidates with better network links than this node. Only the packages of the group whose link is
     * down on this node are considered. A candidate is better if it has reported a working link for every one of these
     * packages.
     */
    private List<String> nodesWithBetterLink(String name) {
        List<String> cutOff = group(name).stream()
                .filter(each -> packages.reportsLink(each, packages.self(), HostFacts.Link.DOWN))
                .toList();
        return cutOff.isEmpty() || group(name).stream().anyMatch(this::isInMaintenance)
                ? List.of()
                : readyNodes(name)
                        .filter(node ->
                                cutOff.stream().allMatch(each -> packages.reportsLink(each, node, HostFacts.Link.UP)))
                        .sorted()
                        .toList();
    }

    private boolean lacksLink(String name, String node) {
        return destinations(name).lacksLink(node);
    }

    /**
     * Returns a move if another package of the group has failed on this node, and another node may be able to run the
     * whole group.
     */
    private Optional<Move> failedBeside(String name) {
        return hasReadyNode(name) || destinations(name).hasReturningNode()
                ? group(name).stream()
                        .skip(1)
                        .filter(this::hasFailedHere)
                        .findFirst()
                        .map(other -> new Move(other + " failed here", Duration.ZERO, FAILURE_PAUSE))
                : Optional.empty();
    }

    /**
     * Returns a move if another package of the group cannot be started on this node, but may work elsewhere. There must
     * be a ready node that has reported no defect for that package.
     */
    private Optional<Move> unusableBeside(String name) {
        return group(name).stream()
                .skip(1)
                .filter(other ->
                        !isHere(other) && (!canRun.test(other) || packages.reportsDefect(other, packages.self())))
                .filter(other -> readyNodes(name).anyMatch(node -> !packages.reportsDefect(other, node)))
                .findFirst()
                .map(other -> new Move(other + " cannot run here", UNUSABLE_DELAY, FAILURE_PAUSE));
    }

    private boolean hasFailedHere(String name) {
        return Optional.ofNullable(packages.packages().get(name))
                .filter(each -> each.state() == PackageState.WAITING
                        && each.problem().isPresent()
                        && each.node().filter(packages.self()::equals).isPresent())
                .isPresent();
    }

    private Optional<Move> better(String name) {
        int own = Math.max(
                priority(name, packages.self()), plan(name).priorityOf(packages.self())); // ignore a failed start here
        return plan(name).failback()
                ? packages.status().nodes().stream()
                        .filter(node -> priority(name, node.name()) > own && isReadyFor(name, node.name()))
                        .findFirst()
                        .map(node -> new Move(
                                node.name() + " is there since " + node.since(), FAILBACK_DELAY, Duration.ZERO))
                : Optional.empty();
    }

    private boolean isReadyFor(String name, String node) {
        return !node.equals(packages.self())
                && packages.candidates(name).contains(node)
                && packages.isNode(node, PackagesSnapshot::isAvailable)
                && !lacksLink(name, node);
    }

    private int priority(String name, String node) {
        if (isBoundTo(name, node)) {
            return MOVED_PRIORITY;
        }
        if (destinations(name).hasFailedOn(node)) {
            return FAILED_START_PRIORITY;
        }
        return joinsGroupOn(name, node) ? GROUP_PRIORITY : plan(name).priorityOf(node);
    }

    /**
     * Returns true if an operator has just added or started the package, and another package of its group is already on
     * the given node.
     */
    private boolean joinsGroupOn(String name, String node) {
        return packages.holder(name).isEmpty()
                && packages.records().revision(PackageRecords.REPORTS, name)
                        <= packages.desired(name).revision()
                && group(name).stream()
                        .flatMap(each -> packages.holder(each).stream())
                        .anyMatch(
                                holder -> packages.isNode(node, row -> row.id().equals(holder.node())));
    }

    /** Returns whether a preferred node is available and allowed, but has not become a candidate yet. */
    boolean isBetterNodeComing(String name) {
        int own = priority(name, packages.self());
        return packages.status().nodes().stream()
                .anyMatch(better -> priority(name, better.name()) > own
                        && isAllowed(name, better.name())
                        && !packages.isAway(better)
                        && !packages.candidates(name).contains(better.name()));
    }

    /** Returns true if a package that depends on this one has a holder, and so must stop first. */
    boolean isNeeded(String name) {
        return relations.followers(name).stream()
                .anyMatch(each -> packages.holder(each).isPresent());
    }

    /** Returns whether a package that must stop before this one is still waiting for systemd, on any node. */
    public boolean isFollowerStoppingSlowly(String name) {
        return relations.allFollowers(name).stream()
                .anyMatch(each -> packages.view(each).stoppingSlowly().isPresent());
    }

    /**
     * Returns whether a package that must stop before this one may run on this node, or has not been probed here yet.
     */
    boolean mayFollowerRunHere(String name) {
        return relations.allFollowers(name).stream()
                .map(packages::view)
                .anyMatch(view -> view.mayRunHere()
                        || (view.definition().scripted()
                                && view.round() != PackageView.NO_ROUND
                                && !packages.hasReported(view, packages.status().viewerId())));
    }

    /**
     * Returns the packages that this package depends on, that must run on the same node, and that are not running here.
     * An example is the file system of a database.
     */
    List<PackageView> missingBase(String name) {
        return relations.group(name).stream()
                .filter(each ->
                        plan(each).scripted() && relations.allFollowers(each).contains(name))
                .filter(each -> !isHere(each) || !runs(each))
                .map(packages::view)
                .toList();
    }

    /**
     * Returns how long a node's stop supervisor may have to wait for dependent packages to stop. The wait delays the
     * supervisor's report, which is sent only when all packages on the node are stopped.
     */
    Duration longestStopDelay(NodeId node) {
        return packages.definitions().keySet().stream()
                .filter(each -> packages.view(each)
                        .presence(node)
                        .filter(Presence::mayRun)
                        .isPresent())
                .map(relations::stopDelay)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Returns the dependent packages that the stop supervisor must stop before this package. */
    public Set<String> stoppedBefore(String name) {
        return relations.allFollowers(name);
    }

    private PackageDefinition plan(String name) {
        return packages.definitions().getOrDefault(name, PackageDefinition.DEFAULT);
    }

    private DesiredPackageState desiredState(String name) {
        return packages.desired(name).desired();
    }
}
