package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DirectoryFit;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.FormationRules;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.machine.context.DiscoverySetup;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.RaftPermission;
import io.arewealive.core.consensus.machine.replication.LogRequests;
import io.arewealive.core.consensus.machine.replication.Replication;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Registers this node in the discovery table, finds the other nodes there, and forms the cluster when
 * {@link FormationRules} allow it. At most one request is pending. Called from the node's loop only.
 */
public final class DatabaseDiscovery implements MachinePart {
    private static final int RENEWALS_PER_TIMEOUT = 4;
    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();
    private static final long CONFLICT_JITTER_NANOS = Duration.ofMillis(40).toNanos();
    private static final long MIN_PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    /**
     * The part of the timeout for which a leader keeps work going without the database. The rest is a margin for clock
     * drift.
     */
    private static final int GUARD_PERCENT = 80;

    private final MachineContext context;
    private final DiscoverySetup setup;
    private final Replication replication;
    private final RandomGenerator random;
    private final DiscoveryView view = new DiscoveryView();
    private final DiscoveryEntries entries;
    private final FormationRules rules;
    private final SelfFencing selfFencing;
    private final Exclusion exclusion;
    private final LogTakeover takeover;
    private final LeaderWatch leaderWatch;
    private final CopiedInstances copies;
    private final OutsideInstances outside;
    private final DirectoryLineage lineage;
    private final DatabaseMove move;
    private final DiscoveryTimeout timeout;
    private final DiscoveryTimeout leaseTimeout = new DiscoveryTimeout(Duration.ZERO);
    private Optional<Request> pending = Optional.empty();
    private Optional<ClusterEntry> claimed = Optional.empty();
    private Optional<RecoveredState> claimedLog = Optional.empty();
    private boolean isClaimLossless;
    private Optional<String> failure = Optional.empty();
    private Optional<Problem> unsafeTable = Optional.empty();
    private Optional<FormationRules.Obstacle> obstacle = Optional.empty();
    private long lastRequest;
    private long nextNanos;
    private long earliestNanos;
    private long quorumRowSentNanos = Long.MIN_VALUE;
    private boolean wasSynced;
    private boolean wasWatching;
    private boolean isRegistered;
    private boolean isForming;
    private long runningVoters;
    private Optional<ProblemCode> loggedFailure = Optional.empty();

    private record Request(long number, long sentNanos, boolean writes, boolean reportsQuorum, Duration timeout) {}

    /**
     * Creates the discovery for one node.
     *
     * @param enter makes this node a member of the cluster and epoch that a log head names
     */
    public DatabaseDiscovery(
            MachineContext context,
            DiscoverySetup setup,
            Replication replication,
            Consumer<LogHead> enter,
            RandomGenerator random) {
        this.context = context;
        this.setup = setup;
        this.replication = replication;
        this.random = random;
        var servers = new ServerRows(context, view);
        this.entries = new DiscoveryEntries(context, view, servers, setup.hasReceivers(), random);
        this.rules = new FormationRules(setup.recover(), !context.setup().join().isEmpty());
        this.selfFencing = new SelfFencing(context);
        this.exclusion = new Exclusion(context, view);
        this.takeover = new LogTakeover(context, view, exclusion, servers, replication, enter);
        this.leaderWatch = new LeaderWatch(context, view);
        this.copies = new CopiedInstances(context, view);
        this.outside = new OutsideInstances(context, view);
        this.lineage = new DirectoryLineage(context, view, replication, setup.lineage(), random);
        this.move = new DatabaseMove(context, view, setup.isInProcess());
        this.timeout = new DiscoveryTimeout(setup.timeout().apply(Map.of()));
        this.nextNanos = context.nanos();
        this.earliestNanos = nextNanos;
        context.discovery()
                .begin(
                        setup,
                        view,
                        !context.member().inCluster() && context.setup().join().isEmpty());
    }

    public void applySettings(Map<String, String> clusterSettings) {
        change(timeout, setup.timeout().apply(clusterSettings));
    }

    private void change(DiscoveryTimeout which, Duration wanted) {
        Duration before = timeout();
        which.set(wanted, context.nanos());
        if (!timeout().equals(before)) {
            // Write the new timeout soon, because instances that do not have the settings learn it from the table.
            context.discovery().readSoon();
        }
    }

    /** Returns the silence timeout to store in this node's row. */
    private Duration timeout() {
        return longer(configuredTimeout(), leaseTimeout.at(context.nanos()));
    }

    private Duration configuredTimeout() {
        return timeout.at(context.nanos());
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /**
     * Returns true if a message must be ignored. That is the case if any of the following holds:
     *
     * <ul>
     *   <li>This node is writing the initial state of a new epoch.
     *   <li>This node exchanges no messages, because its data directory may belong to another database.
     *   <li>The sender uses another database.
     * </ul>
     */
    public boolean rejects(Input.Received in) {
        if (isForming || context.discovery().isSilent()) {
            return true;
        }
        boolean isCopy = copies.rejects(in, move.isInProgress());
        if (isCopy && in.clusterId().equals(context.state().clusterId())) {
            move.heardElsewhere(in.from());
        }
        return isCopy;
    }

    @Override
    public void resetForEpoch() {
        takeover.resetForEpoch();
        dropClaim(); // Abandon any attempt to form the cluster, because that attempt used the previous epoch's log.
    }

    /**
     * Records a connection that failed because the peer has different TLS keys, which happens if the keys are stored in
     * another database.
     */
    public void keysRefused(String peer) {
        move.keysRefused(peer);
    }

    /** Records a message from a node that belongs to a cluster. */
    public void heard(NodeId node) {
        view.heard(node, context.nanos());
    }

    /**
     * Called when the new epoch is on disk. Makes this node register in the discovery table again, because the disk
     * write may have taken so long that yet another epoch has begun.
     */
    public void formed() {
        isForming = false;
        isRegistered = false;
        nextNanos = context.nanos();
        updatePermission();
    }

    /**
     * Restricts Raft as the table requires. Call before Raft processes the inputs of a step, because this process may
     * have been paused.
     */
    public void beginStep() {
        updatePermission();
        takeover.update();
        long guardNanos = context.discovery().publishedTimeout().toNanos() / 100 * GUARD_PERCENT;
        context.outbox().toRaft(new RaftInput.EpochGuard(guardNanos, quorumRowSentNanos));
    }

    private void updatePermission() {
        RaftPermission permission = isRegistered && !move.mustWait() ? RaftPermission.ALL : RaftPermission.FOLLOW;
        Optional<Problem> fenced = fencing();
        if (fenced.isPresent()) {
            permission = RaftPermission.NONE;
            context.freshness().leasesLost(context.nanos());
        }
        if (permission != context.discovery().permission()) {
            // Log the reason for fencing only if it is critical. Fencing because of a new epoch is only a warning, and
            // the epoch change is logged elsewhere.
            fenced.filter(problem -> problem.severity() == Severity.CRITICAL).ifPresent(this::log);
            context.discovery().permit(permission);
            replication.updateCandidacy();
            context.changes().changedNow();
        }
    }

    public void tick() {
        logFailure();
        move.tick();
        change(leaseTimeout, context.discovery().requiredTimeout());
        if (context.raft().quorum()) {
            view.clusterActive(context.nanos());
        }
        if (deadlineNanos() > context.nanos()) {
            return;
        }
        if (pending.isPresent()) {
            failed("it has not answered for " + Units.format(LogRequests.TIMEOUT));
            return;
        }
        boolean writes = view.isCurrent() && !lineage.isForeign();
        if (writes) {
            entries.updateMembership();
        }
        InstanceEntry own = entries.own(timeout());
        List<RowChange> changes = writes ? nextChanges(own) : List.of();
        context.discovery().readingBegun();
        earliestNanos = context.nanos() + MIN_PAUSE_NANOS;
        wasSynced = context.isSynced();
        wasWatching = leaderWatch.isWatching();
        pending = Optional.of(new Request(++lastRequest, context.nanos(), writes, own.quorum(), timeout()));
        if (context.discovery().hasPublished(timeout())) {
            // If the request writes a shorter timeout to this node's row, assume the shorter timeout from now on,
            // because the database may apply the write at any moment.
            context.discovery().timeoutPublished(timeout());
        }
        context.emit(new Effect.QueryDiscovery(lastRequest, changes));
    }

    @Override
    public long deadlineNanos() {
        if (isForming
                || context.member().isExcluded()
                || (context.member().isLeaving() && !context.raft().membership().usesDatabase())) {
            return Long.MAX_VALUE;
        }
        long due = context.discovery().wantsReading() ? Math.min(nextNanos, earliestNanos) : nextNanos;
        return pending.map(request -> request.sentNanos() + LogRequests.TIMEOUT.toNanos())
                .orElse(
                        wasSynced == context.isSynced() && wasWatching == leaderWatch.isWatching()
                                ? due
                                : context.nanos());
    }

    private List<RowChange> nextChanges(InstanceEntry own) {
        boolean usesDatabase = view.hasLog() || (context.raft().membership().usesDatabase() && !takeover.isAhead());
        if (usesDatabase) {
            awaitElection();
        }
        obstacle = context.raft().quorum()
                ? Optional.empty()
                : move.obstacle()
                        .or(() -> rules.obstacle(view, own, context.raft().membership(), usesDatabase));
        boolean isTableCurrent = !context.member().inCluster()
                || (!entries.isForeign()
                        && view.cluster()
                                .filter(entry -> !context.epoch().isAfter(entry.epoch()))
                                .isPresent());
        if (context.raft().quorum()
                || obstacle.isPresent()
                || !isTableCurrent
                || context.member().disk() != DiskState.WORKS
                || context.member().isLeaving()
                || !takeover.prepareEpoch()) {
            return with(entries.renewal(own), entries.isForeign() ? Optional.empty() : lineage.renewal());
        }
        claimed = Optional.of(entries.nextCluster());
        claimedLog = takeover.logForEpoch();
        isClaimLossless = view.holdsAllCommits(own);
        return with(entries.claim(claimed.get(), timeout()), lineage.claim());
    }

    private static List<RowChange> with(List<RowChange> changes, Optional<RowChange> further) {
        return Stream.concat(changes.stream(), further.stream()).toList();
    }

    /**
     * Postpones a new epoch while an ordinary election may still succeed, which would make the new epoch unnecessary.
     * There are two such cases:
     *
     * <ul>
     *   <li>A voter has just returned, and can take part in the election.
     *   <li>This node's disk does not work. The election will probably succeed once the disk has recovered.
     * </ul>
     */
    private void awaitElection() {
        long running =
                context.raft().membership().allVoters().filter(view::isRenewed).count();
        if (running > runningVoters || context.member().disk() != DiskState.WORKS) {
            view.clusterActive(context.nanos());
        }
        runningVoters = running;
    }

    public void answered(long number, DiscoveryAnswer answer) {
        Optional<Request> request = pending.filter(each -> each.number() == number);
        if (request.isEmpty()) {
            return;
        }
        if (answer instanceof DiscoveryAnswer.Listed listed) {
            listed(request.get(), listed);
        } else if (answer instanceof DiscoveryAnswer.Unsafe unsafe) {
            failed(unsafe.problem().message());
            unsafeTable = Optional.of(unsafe.problem());
        } else {
            failed(((DiscoveryAnswer.Failed) answer).reason());
        }
        updatePermission();
        if (!isForming && !lineage.isForeign()) {
            takeover.tableRead(request.get().sentNanos(), isRegistered && !entries.isForeign());
        }
    }

    private void listed(Request request, DiscoveryAnswer.Listed listed) {
        long now = context.nanos();
        try {
            view.read(listed.rows(), timeout(), now);
        } catch (IllegalArgumentException e) {
            failed(String.valueOf(e.getMessage()));
            return;
        }
        pending = Optional.empty();
        if (entries.isForeign()) {
            lineage.skipCheck();
        } else {
            lineage.tableRead(request.writes() && listed.applied(), move::begin);
        }
        if (lineage.isForeign()) {
            nextNanos = now + configuredTimeout().toNanos() / RENEWALS_PER_TIMEOUT;
            return;
        }
        copies.tableRead(request.sentNanos());
        outside.tableRead();
        exclusion.tableRead();
        if (request.writes() && listed.applied()) {
            renewed(request);
            boolean isCalm = context.isSynced() && !leaderWatch.isWatching();
            nextNanos = now + (isCalm ? configuredTimeout().toNanos() / RENEWALS_PER_TIMEOUT : POLL_NANOS);
        } else {
            nextNanos = now + (request.writes() ? random.nextLong(CONFLICT_JITTER_NANOS) : 0);
        }
        // Check whether the table contains the cluster entry that this node tried to write. If so, the write has
        // succeeded, even if its reply was lost, and this node forms the cluster.
        if (claimed.isPresent() && claimed.equals(view.cluster()) && !entries.isForeign()) {
            isForming = true;
            replication.pause();
            context.emit(new Effect.FormCluster(claimed.get(), setup.quorum().ruleFor(1), claimedLog, isClaimLossless));
            dropClaim();
        } else if (context.isSynced() && claimedLog.isPresent()) {
            // Abandon the attempt to form the cluster, because the cluster works again. The database may still apply
            // this node's write of the cluster entry later. The table then names a new epoch that no node has begun,
            // so the cluster has to be formed again.
            dropClaim();
        }
    }

    private void dropClaim() {
        claimed = Optional.empty();
        claimedLog = Optional.empty();
    }

    private void renewed(Request request) {
        isRegistered = true;
        context.discovery().registered();
        context.discovery().timeoutPublished(request.timeout());
        selfFencing.renewed(request.sentNanos(), view);
        leaderWatch.renewed(request.sentNanos());
        if (request.reportsQuorum() && !entries.isSuperseded() && !entries.isForeign()) {
            quorumRowSentNanos = request.sentNanos();
        }
        if (failure.isPresent()) {
            failure = Optional.empty();
            unsafeTable = Optional.empty();

            context.changes().changedNow();
        }
        List<String> addresses = view.instances()
                .filter(entry -> !entry.node().equals(context.self()))
                .map(InstanceEntry::address)
                .toList();
        if (context.discovery().addressesRead(addresses)) {
            context.changes().tableChanged();
        }
    }

    private void failed(String reason) {
        if (failure.isEmpty()) {

            context.changes().changedNow();
        }
        failure = Optional.of(reason);
        unsafeTable = Optional.empty();
        pending = Optional.empty();
        view.readFailed();
        lineage.skipCheck();
        nextNanos = context.nanos() + 2 * POLL_NANOS;
    }

    private Optional<Problem> failureProblem() {
        return unsafeTable.or(() -> failure.or(context.discovery()::logFailure).map(this::unavailable));
    }

    private void logFailure() {
        Optional<Problem> problem = failureProblem();
        if (!problem.map(Problem::code).equals(loggedFailure)) {
            loggedFailure = problem.map(Problem::code);
            problem.ifPresentOrElse(
                    this::log,
                    () -> context.emit(new Effect.LogLine(Severity.INFO, "the table awa_discovery can be used again")));
        }
    }

    private void log(Problem problem) {
        context.emit(new Effect.LogLine(problem.severity(), problem.message() + "; " + problem.remedy()));
    }

    /**
     * Returns the most important discovery problem. The possible problems are that this node is fenced, that it cannot
     * use the table, that it does not form the cluster, or that other instances cannot join.
     */
    public Optional<Problem> problem() {
        return fencing()
                .or(this::failureProblem)
                .or(exclusion::problem)
                .or(this::formationProblem)
                .or(outside::problem);
    }

    private Optional<Problem> formationProblem() {
        if (context.raft().quorum()) {
            return Optional.empty();
        }
        return obstacle.map(waiting -> problem(
                ProblemCode.FORMATION_WAITS,
                Severity.WARNING,
                waiting.reason(),
                waiting.remedy() + Exclusion.loopbackHint(context)));
    }

    private Optional<Problem> fencing() {
        if (lineage.isForeign()) {
            return fenced(
                    ProblemCode.FOREIGN_CLUSTER,
                    Severity.CRITICAL,
                    "its data directory was continued with another database, and would overwrite writes in this database",
                    "check the database URL; to join this database's cluster, move the data directory away and restart this node;"
                            + " to adopt this directory and discard the database's data instead, "
                            + DirectoryFit.adoptionSteps(context.setup().cluster()));
        }
        if (entries.isForeign()) {
            return fenced(
                    ProblemCode.FOREIGN_CLUSTER,
                    Severity.CRITICAL,
                    "the database and the data directory belong to different clusters named "
                            + context.setup().cluster(),
                    "to keep both clusters, rename one (awa.cluster); to join the database's cluster instead, restart this node with an empty data directory");
        }
        if (entries.isSuperseded()) {
            return fenced(
                    ProblemCode.SELF_FENCED,
                    Severity.WARNING,
                    "the cluster is continuing in a new epoch",
                    "this node joins the new epoch automatically");
        }
        return setup.recover()
                        && context.member().inCluster()
                        && !context.raft().membership().isOpen()
                        && selfFencing.isRequired(
                                longer(configuredTimeout(), context.discovery().publishedTimeout()))
                ? fenced(
                        ProblemCode.SELF_FENCED,
                        Severity.CRITICAL,
                        "it cannot reach the database or some of the other nodes, which may continue without it (awa.discovery.recover)",
                        "restore the connection to the database or to the missing nodes")
                : Optional.empty();
    }

    private static Optional<Problem> fenced(ProblemCode code, Severity severity, String reason, String remedy) {
        return Optional.of(problem(code, severity, "this node takes no part in decisions: " + reason, remedy));
    }

    private Problem unavailable(String reason) {
        return problem(
                ProblemCode.DATABASE_UNAVAILABLE,
                Severity.WARNING,
                "the table awa_discovery cannot be used: " + reason,
                !context.raft().membership().has(QuorumRule.MAJORITY)
                                || (!context.member().inCluster() && setup.quorum() != QuorumSetting.INSTANCES)
                        ? "fix the cause; nothing is lost, but without the database no write, lock or run can start, and new instances cannot join"
                        : "fix the cause; until then a running cluster continues, but new instances cannot join");
    }

    private static Problem problem(ProblemCode code, Severity severity, String message, String remedy) {
        return new Problem(code, severity, "discovery", message, remedy);
    }
}
