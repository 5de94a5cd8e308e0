package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.commands.LinearReads;
import io.arewealive.core.consensus.machine.context.Epochs;
import io.arewealive.core.consensus.machine.context.LocalMember;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.machine.context.RaftPermission;
import io.arewealive.core.consensus.machine.formation.ClusterSearch;
import io.arewealive.core.consensus.machine.formation.DatabaseDiscovery;
import io.arewealive.core.consensus.machine.formation.OutdatedPeers;
import io.arewealive.core.consensus.machine.formation.RefusedPeers;
import io.arewealive.core.consensus.machine.leases.LeaseChoice;
import io.arewealive.core.consensus.machine.leases.LeaseExpiry;
import io.arewealive.core.consensus.machine.leases.LeaseKeepAlives;
import io.arewealive.core.consensus.machine.leases.UncommittedRenewals;
import io.arewealive.core.consensus.machine.membership.Admission;
import io.arewealive.core.consensus.machine.membership.AlertTimers;
import io.arewealive.core.consensus.machine.membership.ApplicationMarker;
import io.arewealive.core.consensus.machine.membership.GracefulLeave;
import io.arewealive.core.consensus.machine.membership.LeaderDuties;
import io.arewealive.core.consensus.machine.membership.LossReports;
import io.arewealive.core.consensus.machine.membership.OwnRowUpdates;
import io.arewealive.core.consensus.machine.membership.StaleVoters;
import io.arewealive.core.consensus.machine.membership.TwoNodeQuorum;
import io.arewealive.core.consensus.machine.presence.DescriptionExchange;
import io.arewealive.core.consensus.machine.presence.NodePresence;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.machine.replication.DatabaseUpdates;
import io.arewealive.core.consensus.machine.replication.Replication;
import io.arewealive.core.consensus.machine.ring.FailureConfirmation;
import io.arewealive.core.consensus.machine.ring.LargeClusterMonitoring;
import io.arewealive.core.consensus.machine.status.LogNotices;
import io.arewealive.core.consensus.machine.status.SnapshotPublisher;
import io.arewealive.core.consensus.machine.status.StatusBuilder;
import io.arewealive.core.consensus.machine.status.StatusProblems;
import io.arewealive.core.consensus.machine.status.WriteStallDetector;
import io.arewealive.core.consensus.machine.tree.PullTree;
import io.arewealive.core.consensus.machine.tree.TreeRouting;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftMachine;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.DescriptionMessage;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.consensus.step.RoutedMessage;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The deterministic state machine of a node: each step takes inputs and the current time, and returns effects. It
 * connects the replicated log, the failure detector and the replicated state. Called from the node's loop only.
 */
public final class NodeMachine {

    private static final UUID NO_CLUSTER = new UUID(0, 0);
    private static final long MAX_SLACK_NANOS = Duration.ofMillis(200).toNanos();

    private final MachineContext context;
    private final RandomGenerator random;
    private RaftMachine raft;
    private Optional<ReplicatedSettings> appliedSettings = Optional.empty();
    private final CommandSubmissions submissions;
    private final StatusPolling statusPolling;
    private final ClusterSearch search;
    private final Optional<DatabaseDiscovery> discovery;
    private final Admission admission;
    private final StaleVoters staleVoters;
    private final LeaderDuties duties;
    private final TwoNodeQuorum twoNodeQuorum;
    private final GracefulLeave gracefulLeave;
    private final DatabaseUpdates databaseUpdates;
    private final StatusProblems problems;
    private final StatusBuilder statusBuilder;
    private final SnapshotPublisher publisher;
    private final NodePresence presence;
    private final DescriptionExchange descriptions;
    private final LargeClusterMonitoring largeCluster;
    private final TreeRouting routing;
    private final AlertTimers alertTimers;
    private final OwnRowUpdates ownRowUpdates;
    private final LossReports lossReports;
    private final ApplicationMarker applicationMarker;
    private final Replication replication;
    private final LinearReads linearReads;
    private final LeaseExpiry leaseExpiry;
    private final LeaseKeepAlives keepAlives;
    private final UncommittedRenewals uncommittedRenewals;
    private final LeaseChoice leaseChoice;
    private final LogNotices logNotices;
    private final WriteStallDetector writeStalls;
    private final Epochs epochs;
    private final OutdatedPeers outdatedPeers = new OutdatedPeers();

    private final List<MachinePart> parts = new ArrayList<>();
    private long reportedIndex;

    /**
     * Creates the machine from the state recovered from disk.
     *
     * @param clusterId the cluster that this node belongs to; empty if it has none yet
     */
    public NodeMachine(
            NodeSetup setup, Optional<UUID> clusterId, RecoveredState recovered, RandomGenerator random, Now now) {
        this.random = random;
        this.raft = new RaftMachine(
                setup.self().id(), setup.tuning().raft(), recovered, PullTree::isRoutine, random, now.nanos());
        var state = new ClusterState(NO_CLUSTER);
        this.context = new MachineContext(
                setup, state, raft.view(), new FailureDetector(setup.tuning().liveness()), now);
        clusterId.ifPresent(context::enterCluster);
        var quorum = new Quorum(context);
        this.submissions = new CommandSubmissions(context, quorum, random);
        this.statusPolling = new StatusPolling(context);
        var refusals = new RefusedPeers();
        this.search = new ClusterSearch(context, refusals, this::discoveryProblem, random);
        this.staleVoters = new StaleVoters(context, statusPolling, recovered);
        var confirmation = new FailureConfirmation(context);
        this.duties = new LeaderDuties(context, submissions, staleVoters, confirmation);
        this.admission = new Admission(context, submissions, this::refused);
        this.twoNodeQuorum = new TwoNodeQuorum(context, staleVoters);
        this.gracefulLeave = new GracefulLeave(context, duties, quorum, submissions);
        this.databaseUpdates = new DatabaseUpdates(context);
        this.epochs = new Epochs(context);
        this.ownRowUpdates = new OwnRowUpdates(context, submissions);
        this.lossReports = new LossReports(context, submissions);
        this.applicationMarker = new ApplicationMarker(context, submissions);
        this.presence = new NodePresence(context, statusPolling, duties::runSoon);
        this.descriptions = new DescriptionExchange(context);
        this.routing = new TreeRouting(context);
        this.largeCluster = new LargeClusterMonitoring(
                context, statusPolling, presence, duties::runSoon, confirmation, routing, random);
        this.alertTimers = new AlertTimers(context, submissions, presence);

        this.linearReads = new LinearReads(context, quorum);
        this.leaseExpiry = new LeaseExpiry(context, submissions);
        this.keepAlives = new LeaseKeepAlives(context, submissions, leaseExpiry);
        this.uncommittedRenewals = new UncommittedRenewals(context, submissions, leaseExpiry);
        this.leaseChoice = new LeaseChoice(context);
        this.replication = new Replication(
                context,
                raft,
                recovered,
                new Replication.Parts(
                        submissions,
                        linearReads,
                        leaseExpiry,
                        keepAlives,
                        duties,
                        ownRowUpdates,
                        databaseUpdates,
                        routing));
        this.discovery = setup.joinOptions()
                .discovery()
                .map(given -> new DatabaseDiscovery(context, given, replication, this::takeOver, random));
        this.problems = new StatusProblems(
                context,
                quorum,
                search.status(),
                refusals,
                databaseUpdates,
                replication,
                epochs,
                ownRowUpdates,
                twoNodeQuorum,
                leaseChoice);
        this.statusBuilder = new StatusBuilder(context, quorum, problems, presence, largeCluster, descriptions);
        this.publisher = new SnapshotPublisher(context, statusBuilder, leaseChoice);
        this.logNotices = new LogNotices(context, quorum);
        this.writeStalls = new WriteStallDetector(context);
        // Keep submissions before keepAlives in this list. When the epoch changes, submissions must first fail the
        // pending commands, and only then may keepAlives submit its lease renewals again.
        parts.addAll(List.of(replication, submissions, linearReads, keepAlives, leaseExpiry, duties, staleVoters));
        parts.addAll(List.of(twoNodeQuorum, presence, largeCluster, statusPolling, search, gracefulLeave));
        parts.addAll(List.of(alertTimers, databaseUpdates, publisher, replication.logRequests(), descriptions));
        discovery.ifPresent(parts::add);

        context.changes().tableChanged();
    }

    private Optional<Problem> discoveryProblem() {
        return discovery.flatMap(DatabaseDiscovery::problem);
    }

    /** Sets the epoch of this node's log. Call before the first step. */
    public NodeMachine inEpoch(Epoch epoch) {
        context.resumeEpoch(epoch);
        return this;
    }

    /**
     * Declares that a tie-breaker is configured, which decides which node of a two-node cluster continues without the
     * other. Call before the first step.
     */
    public NodeMachine withTieBreaker() {
        context.member().tieBreakerChanged(TieBreakerPlace.AWAY);
        return this;
    }

    /** Declares what this node needs from the quorum if it has no database. Call before the first step. */
    public NodeMachine withQuorumNeed(QuorumNeed need) {
        context.member().setQuorumNeed(need);
        return this;
    }

    /** Allows this node to switch to a longer lease when it is short of CPU time. Call before the first step. */
    public NodeMachine withLeaseChoice(LeaseChoice.Setup setup) {
        leaseChoice.begin(setup);
        return this;
    }

    /**
     * Processes inputs and returns the resulting effects in order.
     *
     * @param inputs in the order of their arrival
     * @param lateNanos how much later than its requested deadline this step runs; 0 if it is on time
     */
    public List<Effect> step(List<Input> inputs, Now now, long lateNanos) {
        context.clock().advanceTo(now);
        applySettings();
        discovery.ifPresent(DatabaseDiscovery::beginStep);
        inputs.forEach(this::handle);
        context.clock().stepDelayed(lateNanos);
        replication.checkDisk();
        replication.logRequests().tick();
        context.liveness().tick(now, lateNanos).forEach(presence::stateChanged);
        duties.accompanyCommands();
        context.outbox().toRaft(new RaftInput.Tick());
        stepRaft();
        largeCluster.tick();
        twoNodeQuorum.tick();
        duties.tick();
        alertTimers.tick();
        search.tick();
        admission.tick();
        ownRowUpdates.tick();
        lossReports.tick();
        applicationMarker.tick();
        gracefulLeave.tick();
        leaseExpiry.tick();
        keepAlives.tick();
        submissions.tick();
        linearReads.tick();
        statusPolling.tick();
        if (!context.topology().preferredUpstreams().isEmpty()
                && (submissions.hasPending() || linearReads.hasPending())) {
            context.outbox().toRaft(new RaftInput.EntriesAwaited());
        }
        stepRaft();
        uncommittedRenewals.tick();
        presence.updateCaughtUp();
        if (writeStalls.tick() && context.isLeader()) {
            presence.announceFacts();
        }
        leaseChoice.tick(lateNanos);
        discovery.ifPresent(DatabaseDiscovery::tick);
        linearReads.finish();
        updateFreshness();
        reportReachable();
        finishStatusRequests();
        if (context.changes().takeTableChanged()) {
            presence.updateMonitoredNodes();
            descriptions.tableEdited();
        }
        largeCluster.tick();
        descriptions.tick();
        presence.sendHeartbeats();
        replication.snapshot();
        databaseUpdates.tick();
        publisher.tick();
        List<Effect> effects = context.outbox().takeEffects(context.epoch());
        if (context.discovery().isSilent()) {
            effects.removeIf(effect -> effect instanceof Effect.Send || effect instanceof Effect.Broadcast);
        }
        effects.removeIf(outdatedPeers::isToRefusedPeer);
        return effects;
    }

    /** Returns the state of Raft after the last step. */
    public RaftView raft() {
        return context.raft();
    }

    /** Returns the epoch to which {@link #raft} belongs. */
    public Epoch epoch() {
        return context.epoch();
    }

    /**
     * Returns the time at which this node, as the Raft leader, expires a lease unless it is renewed; empty on other
     * nodes.
     */
    public OptionalLong leaseEndNanos(long lease) {
        return leaseExpiry.endNanos(lease);
    }

    private void updateFreshness() {
        if (context.isSynced()) {
            context.freshness().current(context.nanos());
            context.member()
                    .followed(context.raft()
                            .leader()
                            .map(leader -> new LocalMember.LeaderContact(
                                    leader, context.wallMillis() - raft.leaderAge() / 1_000_000)));
        }
    }

    private void reportReachable() {
        long index = context.member().isCaughtUp() ? context.raft().commit() : 0;
        if (index != reportedIndex) {
            reportedIndex = index;
            // Emit the index before the replies, because a caller that receives a reply may use the index for its next
            // command.
            context.outbox().emitFirst(new Effect.CommittedIndex(index));
        }
    }

    private void stepRaft() {
        replication.processInputs();
        logNotices.watchQuorum();
        logNotices.watchLeader();
    }

    /**
     * Returns when the next step is due at the latest. Work that need not be punctual is delayed slightly, so that it
     * shares a step with other work: wake-ups cause most of the cost of an idle node.
     */
    public long deadlineNanos() {
        long deadline = context.liveness().deadlineNanos(context.nanos());
        long deferrable = Long.MAX_VALUE;
        for (MachinePart part : parts) {
            deadline = Math.min(deadline, part.deadlineNanos());
            deferrable = Math.min(deferrable, part.deferrableDeadlineNanos());
        }
        return Math.min(deadline, deferrable + slackNanos());
    }

    /**
     * Returns how long deferrable work may be delayed. On an idle node, such work waits for the step of the next
     * heartbeat.
     */
    private long slackNanos() {
        long beat = context.tuning().liveness().beat().toNanos();
        return canDeferInputs() ? Math.min(beat, MAX_SLACK_NANOS) : beat / 4;
    }

    /**
     * Returns true if deferrable inputs need not wake this node: all running peers are known to be healthy, and Raft is
     * not waiting for a message.
     */
    public boolean canDeferInputs() {
        return context.member().isCaughtUp() && !raft.awaitsMessages() && presence.areAllHealthy();
    }

    private void handle(Input input) {
        if (input instanceof Input.Received received) {
            received(received);
        } else if (input instanceof Input.Refused refused) {
            refused(refused);
        } else if (input instanceof Input.ViewChanged view) {
            viewChanged(view.members());
        } else if (input instanceof Input.ConnectionClosed closed) {
            presence.connectionClosed(closed.node());
        } else if (input instanceof Input.DialRefused dialled) {
            context.liveness().ended(dialled.node(), context.clock().now()).ifPresent(presence::stateChanged);
        } else if (input instanceof Input.Persisted persisted) {
            replication.persisted(persisted.sequence());
        } else if (input instanceof Input.EpochBegun begun) {
            epochBegun(begun.epoch());
        } else if (input instanceof Input.PersistFailed failed) {
            replication.logFailed(failed.reason());
        } else if (input instanceof Input.PersistStalled stalled) {
            replication.logStalled(stalled.reason());
        } else if (input instanceof Input.PersistResumed) {
            replication.logResumed();
        } else if (input instanceof Input.SnapshotSaved saved) {
            replication.snapshotSaved(saved.meta());
        } else if (input instanceof Input.SnapshotFailed failed) {
            replication.snapshotFailed(failed.reason());
        } else if (input instanceof Input.StoreOpened opened) {
            databaseUpdates.opened(opened);
        } else if (input instanceof Input.StoreWritten written) {
            databaseUpdates.written(written);
            replication.trim();
        } else if (input instanceof Input.StoreFailed failed) {
            databaseUpdates.failed(failed.reason(), failed.rebuild());
        } else {
            handleJoinInput(input);
        }
    }

    private void handleJoinInput(Input input) {
        if (input instanceof Input.Bootstrapped founded) {
            bootstrapped(founded);
        } else if (input instanceof Input.ClusterFormed formed) {
            clusterFormed(formed);
        } else if (input instanceof Input.DiscoveryAnswered answered) {
            discoveryAnswered(answered);
        } else if (input instanceof Input.LogAnswered answered) {
            replication.logRequests().answered(answered.number(), answered.answer());
        } else if (input instanceof Input.SnapshotEncoded encoded) {
            context.outbox().toRaft(new RaftInput.SnapshotEncoded(encoded.meta(), encoded.data()));
        } else if (input instanceof Input.NodeIdChanged renamed) {
            renamed(renamed.id());
        } else if (input instanceof Input.DuplicateNode twin) {
            context.expelled(twin.message());
        } else if (input instanceof Input.MemberReached member
                && context.member().inCluster()) {
            presence.memberReached(member.node());
        } else if (!search.handle(input)) {
            handleRequest(input);
        }
    }

    private void discoveryAnswered(Input.DiscoveryAnswered answered) {
        boolean wasRegistered = context.discovery().hasRegistered();
        discovery.ifPresent(each -> each.answered(answered.request(), answered.answer()));
        if (context.discovery().hasRegistered() != wasRegistered) {
            // Tell the other nodes that this process has registered, so that they check for its row in the discovery
            // table.
            presence.announceFacts();
        }
    }

    private void handleRequest(Input input) {
        if (input instanceof Input.Submit renewal && keepAlives.handles(renewal)) {
            keepAlives.renew(renewal);
        } else if (input instanceof Input.Submit submit) {
            submissions.submit(submit);
        } else if (input instanceof Input.ReadKey read) {
            linearReads.read(read.token(), read, read.timeoutNanos());
        } else if (input instanceof Input.ReadDirectory read) {
            linearReads.read(read.token(), read, read.timeoutNanos());
        } else if (input instanceof Input.Capture wanted) {
            linearReads.read(wanted.token(), wanted, wanted.timeoutNanos());
        } else if (input instanceof Input.TakeSnapshot wanted) {
            replication.takeSnapshot(wanted.token());
        } else if (input instanceof Input.QueryOutcome ask) {
            context.emit(new Effect.CommandDone(ask.token(), submissions.outcomeOf(ask.commandId())));
        } else if (input instanceof Input.QueryStatus ask) {
            // Ask the leader for the status facts of the nodes that this node does not monitor. Do so before sending
            // the pings, so that the facts arrive before the leader's ping reply.
            largeCluster.refreshFacts();
            statusPolling.askAll(ask.token(), ask.timeoutNanos());
        } else if (input instanceof Input.TieBreakerAnswered witnessed) {
            twoNodeQuorum.answered(witnessed.request(), witnessed.answer());
        } else if (input instanceof Input.KeysValidUntil until) {
            problems.keysExpireAt(Instant.ofEpochMilli(until.wallMillis()));
            context.changes().changed();
        } else if (input instanceof Input.Described described) {
            descriptions.describe(described.description());
        } else if (input instanceof Input.Leave leave) {
            gracefulLeave.begin(leave.token(), leave.timeoutNanos());
        } else {
            throw new AssertionError("unhandled " + input);
        }
    }

    /**
     * Applies the cluster-wide settings once they are known; defaults apply to settings that the cluster does not have.
     */
    private void applySettings() {
        ReplicatedSettings agreed = context.state().replicatedSettings();
        if (appliedSettings.filter(agreed::equals).isPresent()) {
            return;
        }
        boolean isIn = !agreed.values().isEmpty() || (context.isSynced() && context.isInTable());
        if (isIn) {
            appliedSettings = Optional.of(agreed);
            context.tune(agreed.values());
            raft.setTiming(context.tuning().raft());
            discovery.ifPresent(each -> each.applySettings(agreed.values()));
            context.changes().changed();
        }
    }

    private void received(Input.Received in) {
        Optional<String> refusal = outdatedPeers.refusal(in);
        if (refusal.isPresent()) {
            String sender =
                    context.state().table().find(in.from()).map(Node::name).orElseGet(() -> "node " + in.from());
            refused(new Input.Refused(sender, refusal.get()));
            return;
        }
        Message message = in.message().withoutEpoch();
        boolean hasCluster = !in.clusterId().equals(NO_CLUSTER);
        boolean sameCluster = context.member().inCluster()
                && in.clusterId().equals(context.state().clusterId());
        if (context.member().isExcluded()
                || discovery.filter(each -> each.rejects(in)).isPresent()
                || (context.member().inCluster() && admission.rejects(in.from()))) {
            return;
        }
        if (hasCluster) {
            discovery.ifPresent(each -> each.heard(in.from()));
        }
        if (sameCluster) {
            presence.received(in.withoutEpoch());
            boolean present = epochs.isCurrent(in);
            boolean overtaken = epochs.isLater(in);
            if (present && isOutdatedCopy(message)) {
                context.emit(new Effect.MarkOutdated(((Message.JoinReply) message).message()));
                context.expelled(((Message.JoinReply) message).message());
            } else if ((present || overtaken) && isExpelled(message)) {
                context.expelled(((Message.JoinReply) message).message());
            } else if (present) {
                handleMessage(in.from(), in.incarnation(), message);
            } else if (overtaken) {
                beginEpoch(in.message().epoch());
            } else if (message instanceof Message.Ping ping) {
                // Answer a ping from an older epoch. If the sender has no row in the node table, this reply is its only
                // way to learn of this epoch.
                context.send(in.from(), statusPolling.answer(ping));
            }
        } else if (message instanceof Message.Join join && context.member().inCluster()) {
            admission.joinRequested(in.from(), join);
        } else if (!context.member().inCluster() && hasCluster) {
            receivedFromMember(in, message);
        } else if (message instanceof Message.Bootstrap talk) {
            search.received(in.from(), talk.message());
        }
    }

    /** Handles a message from a cluster member that arrives while this node has not joined a cluster yet. */
    private void receivedFromMember(Input.Received in, Message message) {
        search.receivedFromMember(in.from(), message).ifPresent(this::joined);
        if (context.member().inCluster() && epochs.isLater(in)) {
            beginEpoch(in.message().epoch());
        }
    }

    /**
     * Joins the cluster and epoch that a log head names, without a join request. The cluster's log exists only in the
     * database, and no member is running that could admit this node.
     */
    private void takeOver(LogHead head) {
        if (!context.member().inCluster()) {
            context.member().admitted();
            joined(head.clusterId());
        }
        if (head.epoch().isAfter(context.epoch())) {
            beginEpoch(head.epoch());
        }
    }

    private void beginEpoch(Epoch epoch) {
        epochs.begin(epoch);
        resetForEpoch();
    }

    private void resetForEpoch() {
        raft = newRaft(RecoveredState.empty());
        replication.beginEpoch(raft);
        parts.forEach(MachinePart::resetForEpoch);
    }

    private void epochBegun(Epoch epoch) {
        if (epoch.equals(context.epoch())) {
            replication.logOpened();
            presence.reportReachable();
        }
    }

    private void handleMessage(NodeId from, long incarnation, Message message) {
        if (message instanceof Message.Raft engine) {
            if (context.discovery().permission() != RaftPermission.NONE && staleVoters.mayVote(from, incarnation)) {
                context.outbox().toRaft(new RaftInput.Received(from, engine.message()));
            }
        } else if (message instanceof Message.Heartbeat beat) {
            factsFrom(from, beat.facts(), staleVoters.received(from, incarnation, beat.facts()));
            descriptions.factsReceived(from, incarnation, beat.facts());
        } else if (message instanceof Message.Ping ask) {
            context.send(from, statusPolling.answer(ask));
            if (ask.requestsHeartbeats()) {
                largeCluster.pinged(from);
            }
        } else if (message instanceof MonitoringMessage monitoring) {
            if (monitoring instanceof MonitoringMessage.Report report) {
                factsFrom(from, report.facts(), staleVoters.received(from, incarnation, report.facts()));
            }
            largeCluster.received(from, incarnation, monitoring);
        } else if (message instanceof RoutedMessage routed) {
            routing.received(from, incarnation, routed, this::handleMessage);
        } else if (message instanceof Message.PingReply answer) {
            factsFrom(from, answer.facts(), staleVoters.answered(from, incarnation, answer));
            statusPolling.answered(from, answer);
            descriptions.factsReceived(from, incarnation, answer.facts());
        } else if (message instanceof DescriptionMessage description) {
            descriptions.received(from, incarnation, description);
        } else if (message instanceof Message.Submit submit) {
            submissions.received(from, submit.command());
        } else if (message instanceof Message.SubmitReply submitted) {
            submissions.answered(from, submitted);
        } else if (message instanceof LeaseMessage lease) {
            keepAlives.received(from, lease);
        } else if (message instanceof Message.ReadIndexRequest read) {
            linearReads.asked(from, read.number());
        } else if (message instanceof Message.ReadIndexReply at) {
            linearReads.answered(at);
        } else if (message instanceof Message.Leaving) {
            duties.leaving(from, incarnation);
        } else if (message instanceof Message.Join join) {
            admission.joinRequested(from, join);
        }
    }

    private void factsFrom(NodeId from, NodeFacts facts, boolean current) {
        if (current) {
            duties.recordStart(from);
            presence.factsReceived(from, facts);
        }
    }

    private static boolean isOutdatedCopy(Message message) {
        return message instanceof Message.JoinReply joined && joined.result() == Message.JoinResult.OLD;
    }

    private static boolean isExpelled(Message message) {
        return message instanceof Message.JoinReply joined && joined.result() == Message.JoinResult.OUT;
    }

    private void bootstrapped(Input.Bootstrapped founded) {
        restart(founded.recovered());
        context.emit(new Effect.LogLine(
                Severity.INFO, "bootstrapped cluster=" + context.setup().cluster() + " id=" + founded.clusterId()));
        enterCluster(founded.clusterId());
    }

    private void clusterFormed(Input.ClusterFormed formed) {
        epochs.formed(formed.cluster());
        resetForEpoch();
        restart(formed.recovered());
        enterCluster(formed.cluster().clusterId());
        discovery.ifPresent(DatabaseDiscovery::formed);
        replication.logOpened();
    }

    /** Adopts the node id that the node table has reserved for this node's name. */
    private void renamed(NodeId id) {
        context.emit(new Effect.LogLine(
                Severity.INFO, "uses id=" + id + ", which was reserved for its name, instead of id=" + context.self()));
        context.rename(id);
        restart(RecoveredState.empty());
        search.renamed();
        context.changes().changedNow();
    }

    private RaftMachine newRaft(RecoveredState recovered) {
        context.topology().upstreamsAssigned(List.of());
        return new RaftMachine(
                context.self(), context.tuning().raft(), recovered, PullTree::isRoutine, random, context.nanos());
    }

    private void restart(RecoveredState recovered) {
        raft = newRaft(recovered);
        context.raftReplaced(raft.view());
        replication.begin(raft, recovered);
        replication.updateCandidacy();
    }

    private void joined(UUID clusterId) {
        context.emit(new Effect.LogLine(
                Severity.INFO, "joined cluster=" + context.setup().cluster() + " id=" + clusterId));
        enterCluster(clusterId);
        presence.addContacts(search.members());
        // Treat all known members as if they had pinged this node, so that this node sends them heartbeats. The leader
        // and the neighbors may have sent their real pings too early, before this node was admitted.
        search.members().forEach(largeCluster::pinged);
        // Tell Raft to pull the log from the known members. Other reachable nodes may be new themselves, and have no
        // log to offer.
        if (!search.members().isEmpty()) {
            context.outbox().toRaft(new RaftInput.Reachable(search.members()));
        }
    }

    private void enterCluster(UUID clusterId) {
        context.enterCluster(clusterId);
        context.emit(new Effect.JoinedCluster(clusterId));
        presence.reportReachable();
        context.changes().changedNow();
    }

    private void refused(Input.Refused refused) {
        if (RefusalCause.of(refused.reason()) == RefusalCause.KEYS) {
            discovery.ifPresent(each -> each.keysRefused(refused.from()));
        }
        problems.refused(refused.from(), refused.reason())
                .ifPresent(line -> context.emit(new Effect.LogLine(Severity.WARNING, line)));
        context.changes().changed();
    }

    private void viewChanged(Set<NodeId> members) {
        context.viewChanged(members);
        search.viewChanged();
        presence.viewChanged();
        context.changes().hurry();
    }

    private void finishStatusRequests() {
        List<Long> finished = statusPolling.finished(presence::stateChanged);
        if (!finished.isEmpty()) {
            // Publish a snapshot in this step, because the caller may rely on the new clock offsets in it.
            context.changes().hurry();
            var status = statusBuilder.build();
            finished.forEach(token -> context.emit(new Effect.StatusDone(token, status)));
        }
    }
}
