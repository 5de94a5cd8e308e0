package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CapacityCheck;
import io.arewealive.core.consensus.machine.context.Epochs;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.core.consensus.machine.formation.JoinStatus;
import io.arewealive.core.consensus.machine.formation.RefusedPeers;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.machine.membership.OwnRowUpdates;
import io.arewealive.core.consensus.machine.membership.TwoNodeQuorum;
import io.arewealive.core.consensus.machine.replication.DatabaseUpdates;
import io.arewealive.core.consensus.machine.replication.Replication;
import io.arewealive.core.consensus.machine.ring.OverloadBackoff;
import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.status.ZoneStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the problems to show in the status, each with a remedy. Called from the node's loop only. */
public final class StatusProblems {

    private static final String CHECK_THIS_NODE = "check this node first: see the problem reported for the network";

    private static final long STARTUP_GRACE_NANOS = Duration.ofSeconds(3).toNanos();

    private final MachineContext context;
    private final Quorum quorum;
    private final JoinStatus joinStatus;
    private final RefusedPeers refusedPeers;
    private final DatabaseUpdates databaseUpdates;
    private final Epochs epochs;
    private final OwnRowUpdates ownRowUpdates;
    private final TwoNodeQuorum twoNodeQuorum;
    private final LeaseChoice leaseChoice;
    private final RedundancyReport redundancyReport;
    private final CapacityCheck capacityCheck;
    private final InstanceProblems instanceProblems;
    private final StoreUsage storeUsage;
    private final PackageCrashes packageCrashes = new PackageCrashes();
    private final Replication replication;
    private final KeyExpiry keyExpiry = new KeyExpiry();

    public StatusProblems(
            MachineContext context,
            Quorum quorum,
            JoinStatus joinStatus,
            RefusedPeers refusedPeers,
            DatabaseUpdates databaseUpdates,
            Replication replication,
            Epochs epochs,
            OwnRowUpdates ownRowUpdates,
            TwoNodeQuorum twoNodeQuorum,
            LeaseChoice leaseChoice) {
        this.context = context;
        this.quorum = quorum;
        this.joinStatus = joinStatus;
        this.refusedPeers = refusedPeers;
        this.databaseUpdates = databaseUpdates;
        this.replication = replication;
        this.epochs = epochs;
        this.ownRowUpdates = ownRowUpdates;
        this.twoNodeQuorum = twoNodeQuorum;
        this.leaseChoice = leaseChoice;
        this.redundancyReport = new RedundancyReport(context);
        this.capacityCheck = new CapacityCheck(context);
        this.storeUsage = new StoreUsage(context);
        this.instanceProblems = new InstanceProblems(context);
    }

    public void keysExpireAt(Instant time) {
        keyExpiry.setExpiry(time);
    }

    /** Records a refused message. Returns a line for the log if one is due. */
    public Optional<String> refused(String from, String why) {
        if (RefusalCause.of(why) == RefusalCause.BUSY && context.clock().hasJustResumed()) {
            // Do not report connections that this node refused as busy right after it hung. The kernel has queued the
            // connection attempts of healthy peers during the hang, and they now arrive all at once.
            return Optional.empty();
        }
        return refusedPeers.add(from, why, context.nanos());
    }

    /**
     * Returns the problems, most severe first.
     *
     * @param all all rows of the status
     * @param nodes the rows that may have problems
     */
    List<Problem> find(List<NodeStatus> all, List<NodeStatus> nodes, List<ZoneStatus> zones, List<Problem> ofHealth) {
        List<Problem> found = new ArrayList<>();
        addLocalProblems(found);
        addClusterProblems(found, all, zones);
        if (found.stream().noneMatch(problem -> problem.code() == ProblemCode.NO_QUORUM)) {
            // List stalled writes before the other critical problems, because the message names those problems as its
            // causes.
            WriteStallDetector.problem(context).ifPresent(problem -> found.add(0, problem));
        }
        storeUsage.addTo(found);
        epochs.addProblems(found);
        twoNodeQuorum.problem().ifPresent(found::add);
        leaseChoice.problem().ifPresent(found::add);
        OverloadBackoff.problem(context).ifPresent(found::add);
        boolean isMismatched = ownMismatch().isPresent(); // computed once, because it visits all nodes
        nodes.forEach(node -> addNodeProblems(node, isMismatched, found));
        instanceProblems.addTo(found, all);
        found.addAll(ofHealth);
        packageCrashes.addTo(found, context.state().events(), Instant.ofEpochMilli(context.wallMillis()));
        addSettingProblems(found);
        new MaintenanceNotices(context).addTo(found, nodes);
        found.replaceAll(Mutes.of(context.nameOf(context.self()), nodes, found)::apply);
        found.sort(Comparator.comparing(Problem::severity).reversed());
        return found;
    }

    List<NodeStatus> lostRows() {
        return instanceProblems.lostRows();
    }

    private void addLocalProblems(List<Problem> found) {
        addDiskProblems(found);
        replication
                .snapshotFailure()
                .ifPresent(reason -> found.add(new Problem(
                        ProblemCode.SNAPSHOT_FAILED,
                        Severity.WARNING,
                        context.setup().self().name(),
                        "a snapshot cannot be written, so the log grows: " + reason,
                        "free space on the disk of the data directory; writing is retried automatically")));
        databaseUpdates
                .problem()
                .ifPresent(reason -> found.add(new Problem(
                        ProblemCode.STORE_FAILED,
                        Severity.WARNING,
                        "store",
                        "the database cannot be written, but everything else continues: " + reason,
                        "fix the cause, such as a full disk; writing is retried automatically")));
        ownRowUpdates
                .refusal()
                .or(() -> context.member().refusal())
                .ifPresent(
                        message -> found.add(
                                new Problem(
                                        ProblemCode.NOT_ADMITTED,
                                        Severity.CRITICAL,
                                        context.setup().self().name(),
                                        "the cluster does not admit this node: " + message,
                                        "follow the instructions in the message, or first delete this node from the node table on another node")));
        refusedPeers.problems(
                found,
                context.wording(),
                context.nanos(),
                ownMismatch().isPresent(),
                context.member().inCluster());
        keyExpiry
                .problem(context.setup().self().name(), Instant.ofEpochMilli(context.wallMillis()), context.wording())
                .ifPresent(found::add);
        if ("insecure".equals(context.setup().security())) {
            found.add(new Problem(
                    ProblemCode.INSECURE,
                    Severity.WARNING,
                    "cluster",
                    "connections are neither encrypted nor authenticated (awa.security.insecure=true)",
                    "set awa.security.keystore on all nodes"));
        }
    }

    private void addDiskProblems(List<Problem> found) {
        String name = context.setup().self().name();
        switch (context.member().disk()) {
            case WORKS -> {}
            case WAITS ->
                found.add(new Problem(
                        ProblemCode.LOG_NOT_WRITABLE,
                        Severity.CRITICAL,
                        name,
                        "the log is waiting for its disk, so this node takes no part in decisions: "
                                + replication.logFailure(),
                        "free space on the disk of the data directory, or find out why it does not respond; this node then"
                                + " continues automatically"));
            case FAILED ->
                found.add(replication
                        .logConflict()
                        .map(reason -> new Problem(
                                ProblemCode.LOG_CONFLICT,
                                Severity.CRITICAL,
                                name,
                                "this node takes no part in decisions: " + reason,
                                "stop it, save a copy of its data directory, which may contain data that the other nodes have lost, and "
                                        + context.name(StartRemedies.replace(name))
                                        + "; it then fetches everything from the other nodes"))
                        .orElseGet(() -> new Problem(
                                ProblemCode.LOG_NOT_WRITABLE,
                                Severity.CRITICAL,
                                name,
                                "the log cannot be written, so this node takes no part in decisions: "
                                        + replication.logFailure(),
                                "fix the reported cause, most likely the disk of the data directory, then restart"
                                        + " this node")));
        }
    }

    private void addClusterProblems(List<Problem> found, List<NodeStatus> all, List<ZoneStatus> zones) {
        boolean early = !context.member().isCaughtUp() && context.clock().uptimeNanos() < STARTUP_GRACE_NANOS;
        joinStatus.problem().ifPresent(found::add);
        if (!context.member().inCluster()) {
            return;
        }
        if (!early && joinStatus.isAlone() && expectsOthers()) {
            ownMismatch().or(this::isolation).ifPresent(found::add);
        }
        if (!quorum.isPresent() && !early) {
            found.add(
                    !quorum.isReachable() && ownMismatch().isPresent()
                            ? QuorumProblem.critical("no quorum: this node reaches no other voter", CHECK_THIS_NODE)
                            : new QuorumProblem(context, quorum).of(all));
        } else if (!context.isSynced() && !early && context.member().disk() == DiskState.WORKS) {
            found.add(new Problem(
                    ProblemCode.NODE_BEHIND,
                    Severity.WARNING,
                    context.setup().self().name(),
                    "not synced: this node is still fetching changes that it missed",
                    "wait; if this persists, check the connection to the leader"));
        } else if (context.isSynced() && !early) {
            redundancyReport.hint().ifPresent(found::add);
            found.addAll(new ZoneReport(context).hints(zones));
            redundancyReport.databaseProblem().ifPresent(found::add);
        }
    }

    private boolean expectsOthers() {
        var peers = context.liveness().peers();
        if (!peers.isEmpty()
                && peers.stream()
                        .allMatch(peer -> context.maintenance(peer.id()).isPresent())) {
            return false;
        }
        return !context.setup().join().isEmpty() || peers.stream().anyMatch(this::isExpected);
    }

    /**
     * Returns a problem if the network may be the reason why this node is alone. That is not assumed if the other nodes
     * are known to have stopped, or if this node has a quorum: the rows of the absent nodes then tell what is wrong.
     */
    private Optional<Problem> isolation() {
        boolean hasNeverMetOthers = context.state().table().version() <= 1;
        boolean mayBePartitioned = !quorum.isPresent()
                && context.liveness().peers().stream().anyMatch(peer -> isExpected(peer) && !hasStopped(peer));
        if (!hasNeverMetOthers && !mayBePartitioned) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.NODE_ISOLATED,
                Severity.WARNING,
                "network",
                "this node is alone: no known peer address responds",
                "start the other nodes, or check the network between them and "
                        + context.setup().self().address()));
    }

    private boolean hasStopped(Peer peer) {
        Optional<NodeCondition> recorded = context.recordedAbsence(peer.id());
        if (recorded.filter(condition -> condition.state() == NodeState.LEFT).isPresent()) {
            return true;
        }
        OfflineReason reason =
                OfflineReason.of(recorded.map(NodeCondition::reason).orElse(peer.reason()));
        return reason == OfflineReason.PROCESS_ENDED || reason == OfflineReason.DID_NOT_RETURN;
    }

    /** Returns a problem if this node is isolated and its own keys or cluster name are probably wrong. */
    private Optional<Problem> ownMismatch() {
        return joinStatus
                .mismatch()
                .map(problem -> new Problem(
                        ProblemCode.NODE_ISOLATED,
                        Severity.WARNING,
                        "network",
                        "this node is isolated, the others may be online: " + problem.message(),
                        problem.remedy()));
    }

    private boolean isExpected(Peer peer) {
        boolean claimed =
                context.state().table().find(peer.id()).filter(Node::claimed).isPresent();
        return claimed && peer.state() != NodeState.LEFT;
    }

    private void addFlappingProblem(NodeStatus node, List<Problem> found) {
        if (context.state().failureDecisions().alarms().isFlapping(node.id())) {
            found.add(new Problem(
                    ProblemCode.NODE_FLAPPING,
                    Severity.WARNING,
                    node.name(),
                    "flapping: " + Flapping.START_THRESHOLD + " state changes within " + Flapping.WINDOW.toMinutes()
                            + " minutes",
                    "check its log and its host's memory, load and network; brief outages raise no further alerts until it has"
                            + " been stable for " + Flapping.WINDOW.toMinutes() + " minutes"));
        }
    }

    private void addNodeProblems(NodeStatus node, boolean isMismatched, List<Problem> found) {
        addFlappingProblem(node, found);
        switch (node.state()) {
            case ONLINE -> addOnlineNodeProblems(node, found);
            case SUSPECT ->
                found.add(new Problem(
                        ProblemCode.NODE_SUSPECT,
                        Severity.WARNING,
                        node.name(),
                        "suspect: not responding",
                        "wait a second until it is reported as online or offline"));
            case OFFLINE ->
                found.add(new Problem(
                        ProblemCode.NODE_OFFLINE,
                        node.lifetime() == Lifetime.PERMANENT ? Severity.CRITICAL : Severity.WARNING,
                        node.name(),
                        "offline since " + node.since() + ": " + node.reason(),
                        isMismatched ? CHECK_THIS_NODE : offlineRemedy(node)));
            case LEFT ->
                found.add(new Problem(
                        ProblemCode.NODE_LEFT,
                        node.lifetime() == Lifetime.PERMANENT ? Severity.WARNING : Severity.INFO,
                        node.name(),
                        "left at " + node.since(),
                        "start it again" + orDelete(node)));
            case UNKNOWN ->
                found.add(new Problem(
                        ProblemCode.NODE_NEVER_HEARD,
                        Severity.WARNING,
                        node.name(),
                        context.setup().self().name() + " has had no contact with it at " + node.address() + ": "
                                + node.reason(),
                        isMismatched
                                ? CHECK_THIS_NODE
                                : nameHint(node) + "start it at " + node.address() + orDelete(node)));
        }
    }

    /** Returns the beginning of a remedy if the node's host name cannot be resolved, or else an empty string. */
    private String nameHint(NodeStatus node) {
        return joinStatus.isUnresolved(node.address())
                ? context.setup().self().name() + " cannot resolve the name " + node.host()
                        + "; if the node is running, check its DNS record and the name servers; otherwise "
                : "";
    }

    private String offlineRemedy(NodeStatus node) {
        String address = node.address();
        if (refusedPeers.hasOtherKeys(node.host())) {
            return "if it is running, copy cluster.p12 and cluster.password to it from an online node; otherwise start it at "
                    + address;
        }
        return nameHint(node)
                + (OfflineReason.of(node.reason()) == OfflineReason.UNREACHABLE
                        ? "check the network to " + address + " and whether its process hangs or its host is down"
                        : "start it at " + address + orDelete(node));
    }

    /** Returns the advice to delete a node, or an empty string without a quorum, because a deletion is a write. */
    private String orDelete(NodeStatus node) {
        return quorum.isReachable()
                ? "; if it will never return, delete it with: " + context.name(Remedies.deleteNode(node.name()))
                : "";
    }

    private void addOnlineNodeProblems(NodeStatus node, List<Problem> found) {
        double offset = node.clockOffsetMillis().orElse(0);
        if (Math.abs(offset) > RoundTrip.MAX_CLOCK_OFFSET_MILLIS) {
            found.add(new Problem(
                    ProblemCode.CLOCK_OFFSET,
                    Severity.WARNING,
                    node.name(),
                    String.format(Locale.ROOT, "its clock differs by %.1f s", offset / 1000),
                    "synchronize the clocks of both hosts with a time server"));
        }
        Optional<NodeFacts> facts = context.peers().factsOf(node.id());
        if (facts.filter(f -> f.disk() != DiskState.WORKS).isPresent()
                && !node.id().equals(context.self())) {
            found.add(new Problem(
                    ProblemCode.LOG_NOT_WRITABLE,
                    Severity.CRITICAL,
                    node.name(),
                    "it cannot write its log and takes no part in decisions",
                    "see " + context.name(Remedies.status()) + " on that node for the reason; most likely the disk of "
                            + node.host() + " is full or hangs"));
        }
        boolean differs = facts.filter(
                        f -> f.version() == context.state().table().version())
                .filter(f -> !f.hash().equals(context.state().table().view().hash()))
                .isPresent();
        if (differs) {
            found.add(new Problem(
                    ProblemCode.TABLE_DIFFERS,
                    Severity.CRITICAL,
                    node.name(),
                    "its node table differs from the table on "
                            + context.setup().self().name() + " at the same version",
                    "keep both data directories and report it; then empty the data directory of the node that"
                            + " is wrong"));
        }
        capacityCheck.problem(node).ifPresent(found::add);
        long lag = node.lag().orElse(0);
        if (lag > 100 && context.peers().canWrite(node.id()) && !isOwnDiskFailing(node)) {
            found.add(new Problem(
                    ProblemCode.NODE_BEHIND,
                    Severity.WARNING,
                    node.name(),
                    "behind by " + lag + " changes",
                    "wait; if the lag grows, check its disk and network"));
        }
    }

    private boolean isOwnDiskFailing(NodeStatus node) {
        return node.id().equals(context.self()) && context.member().disk() != DiskState.WORKS;
    }

    private void addSettingProblems(List<Problem> found) {
        new TreeMap<>(context.tuning().overruled()).forEach((key, effective) -> {
            String own = context.setup().seedSettings().getOrDefault(key, "");
            found.add(new Problem(
                    ProblemCode.SETTING_OVERRIDDEN,
                    Severity.INFO,
                    context.setup().self().name(),
                    key + " is " + own + " in this node's configuration and " + effective
                            + " in the cluster, which takes precedence",
                    "remove it from the configuration, or apply it with: "
                            + context.name(Remedies.changeSetting(key, own))));
        });
    }
}
