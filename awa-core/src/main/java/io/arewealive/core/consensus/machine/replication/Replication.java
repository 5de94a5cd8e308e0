package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.commands.LinearReads;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.RaftPermission;
import io.arewealive.core.consensus.machine.leases.LeaderSilences;
import io.arewealive.core.consensus.machine.leases.LeaseExpiry;
import io.arewealive.core.consensus.machine.leases.LeaseKeepAlives;
import io.arewealive.core.consensus.machine.membership.LeaderDuties;
import io.arewealive.core.consensus.machine.membership.OwnRowUpdates;
import io.arewealive.core.consensus.machine.tree.TreeRouting;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftMachine;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.EventLog;
import io.arewealive.core.consensus.state.TooNewException;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the replicated log of this node: executes its effects, applies committed entries and schedules snapshots. Called
 * from the node's loop only.
 */
public final class Replication implements MachinePart {

    private final MachineContext context;
    private RaftMachine raft;
    private final CommandSubmissions submissions;
    private final LinearReads linearReads;
    private final LeaseExpiry leaseExpiry;
    private final LeaseKeepAlives keepAlives;
    private final LeaderDuties duties;
    private final OwnRowUpdates ownRowUpdates;

    private final DatabaseUpdates databaseUpdates;
    private final TreeRouting routing;
    private long replayThrough;
    private boolean waitingForLog;
    private String logFailure = "";
    private Optional<String> logConflict = Optional.empty();
    private Optional<String> snapshotFailure = Optional.empty();
    private boolean isNewNode;
    private Membership appliedMembership;
    private final SnapshotSchedule snapshotSchedule;
    private final DiskStallDetector diskStallDetector;
    private final LogRequests logRequests;
    private long trimmableIndex;

    /** The parts of the machine that are notified of the log's effects. */
    public record Parts(
            CommandSubmissions submissions,
            LinearReads linearReads,
            LeaseExpiry leaseExpiry,
            LeaseKeepAlives keepAlives,
            LeaderDuties duties,
            OwnRowUpdates ownRowUpdates,

            DatabaseUpdates databaseUpdates,
            TreeRouting routing) {}

    public Replication(MachineContext context, RaftMachine raft, RecoveredState recovered, Parts parts) {
        this.context = context;
        this.submissions = parts.submissions();
        this.linearReads = parts.linearReads();
        this.leaseExpiry = parts.leaseExpiry();
        this.keepAlives = parts.keepAlives();
        this.duties = parts.duties();
        this.ownRowUpdates = parts.ownRowUpdates();

        this.databaseUpdates = parts.databaseUpdates();
        this.routing = parts.routing();
        this.snapshotSchedule = new SnapshotSchedule(context);
        this.diskStallDetector = new DiskStallDetector(context);
        this.logRequests = new LogRequests(context);
        this.raft = raft;
        this.appliedMembership = recovered.snapshot().membership();
        begin(raft, recovered);
    }

    /** Replaces the Raft machine of a node whose log was empty so far. */
    public final void begin(RaftMachine machine, RecoveredState recovered) {
        raft = machine;
        diskStallDetector.begin();
        replayThrough = recovered.commit();
        appliedMembership = recovered.snapshot().membership();
        isNewNode = recovered.commit() == 0; // a new node does not report events from before it joined
        snapshotSchedule.begin(recovered.snapshot().index());
        trimmableIndex = recovered.snapshot().index();
    }

    /**
     * Starts over with this Raft machine and an empty log for a new epoch. Until the new log is open, no Raft input is
     * processed.
     */
    public void beginEpoch(RaftMachine machine) {
        raft = machine;
        diskStallDetector.begin();
        context.raftReplaced(machine.view());
        context.outbox().takeRaftInputs(); // Discard the queued inputs, which were meant for the previous Raft machine.

        replayThrough = 0;
        appliedMembership = context.raft().membership();
        snapshotSchedule.begin(0);
        trimmableIndex = 0;
        waitingForLog = true;
        if (logConflict.isPresent()) {
            context.member().diskRecovered();
            logConflict = Optional.empty();
        }
    }

    /** Processes no Raft input until {@link #logOpened}, because the log is being replaced. */
    public void pause() {
        waitingForLog = true;
    }

    public boolean isPaused() {
        return waitingForLog;
    }

    /** See {@link RaftMachine#termAt}. */
    public long termAt(long index) {
        return raft.termAt(index);
    }

    public LogRequests logRequests() {
        return logRequests;
    }

    public void logOpened() {
        waitingForLog = false;
        context.discovery().readSoon();
        updateCandidacy();
    }

    /** Reports to Raft whether this node may be the leader. */
    public void updateCandidacy() {
        context.outbox()
                .toRaft(new RaftInput.Ineligible(context.member().disk() == DiskState.WAITS
                        || (context.member().isExcluded()
                                && context.raft().membership().usesDatabase())
                        || context.discovery().permission() != RaftPermission.ALL));
    }

    /** Returns why the disk does not work. */
    public String logFailure() {
        return logFailure;
    }

    /** Returns why this node's log conflicts with the committed log of another node. */
    public Optional<String> logConflict() {
        return logConflict;
    }

    public Optional<String> snapshotFailure() {
        return snapshotFailure;
    }

    /** Returns when Raft needs its next step. */
    @Override
    public long deadlineNanos() {
        return waitingForLog ? Long.MAX_VALUE : raft.deadlineNanos();
    }

    /** Records that a snapshot could not be written. */
    public void snapshotFailed(String reason) {
        snapshotSchedule.failed(reason);
        snapshotFailure = Optional.of(reason);
        context.changes().changed();
    }

    /** Tells Raft that all writes up to this sequence number are on disk. */
    public void persisted(long sequence) {
        if (diskStallDetector.completed(sequence)) {
            logResumed();
        }
        context.outbox().toRaft(new RaftInput.Persisted(sequence));
    }

    /** Stops taking part in decisions if the disk no longer responds. */
    public void checkDisk() {
        if (diskStallDetector.detectHang()) {
            waitForDisk("it has not answered for " + DiskStallDetector.HANG_TIMEOUT.toSeconds() + " s");
        }
    }

    /** Handles a report that the log writer is waiting for free disk space. */
    public void logStalled(String reason) {
        diskStallDetector.reported();
        waitForDisk(reason);
    }

    /**
     * Suspends this node's part in decisions until the disk works again. No data is lost, but this node must not be the
     * leader meanwhile.
     */
    private void waitForDisk(String reason) {
        context.member().diskStalled();
        logFailure = reason;
        updateCandidacy();
        reportDegraded(
                Severity.CRITICAL,
                "the log waits for its disk, this node takes no part in decisions: " + reason,
                Map.of("problem", reason));
    }

    /** Resumes this node's part in decisions, because the log can be written again. */
    public void logResumed() {
        diskStallDetector.reported();
        context.member().diskRecovered();
        updateCandidacy();
        reportDegraded(Severity.INFO, "the log can be written again", Map.of("over", "true"));
    }

    private void reportDegraded(Severity severity, String message, Map<String, String> details) {
        context.localEvents()
                .add(EventType.DEGRADED, severity, context.setup().self().name(), message, details);
        context.changes().changedNow();
    }

    /** Handles a failed write to the log. The log is not written again until the node restarts. */
    public void logFailed(String reason) {
        context.member().diskFailed();
        logFailure = reason;
        context.outbox().toRaft(new RaftInput.PersistFailed(reason));
        reportDegraded(
                Severity.CRITICAL,
                "the log cannot be written, this node takes no part in decisions: " + reason,
                Map.of("problem", reason));
    }

    /** Handles a halt of the Raft machine, whose disk has failed or whose log conflicts with another node's log. */
    private void halted(String reason) {
        if (context.member().disk() != DiskState.FAILED) {
            context.member().diskFailed();

            logConflict = Optional.of(reason);
            reportDegraded(
                    Severity.CRITICAL, "this node takes no part in decisions: " + reason, Map.of("problem", reason));
        }
        context.changes().changedNow();
    }

    /** Processes Raft inputs and executes the resulting effects until there are no more inputs. */
    public void processInputs() {
        if (waitingForLog) {
            context.outbox().takeRaftInputs();
            return;
        }
        for (List<RaftInput> inputs = context.outbox().takeRaftInputs();
                !inputs.isEmpty();
                inputs = context.outbox().takeRaftInputs()) {
            List<RaftEffect> effects = raft.step(inputs, context.nanos());
            context.raftStepped(raft.view());
            effects.forEach(this::execute);
        }
        Invariants.require(
                !context.isLeader() || context.discovery().permission() == RaftPermission.ALL,
                "a leader without permission");
        if (isNewNode && context.member().isCaughtUp()) {
            isNewNode = false;
            reportMissedEvents(0);
        }
    }

    private void execute(RaftEffect effect) {
        if (effect instanceof RaftEffect.Persist persist) {
            diskStallDetector.submitted(persist.sequence());
            context.emit(new Effect.Persist(persist));
        } else if (effect instanceof RaftEffect.PersistSnapshot persist) {
            diskStallDetector.submitted(persist.sequence());
            context.emit(new Effect.PersistSnapshot(persist));
        } else if (effect instanceof RaftEffect.Send send) {
            send(send);
        } else if (effect instanceof RaftEffect.SendSnapshotChunk chunk) {
            snapshotSchedule.chunkSent();
            context.emit(new Effect.SendSnapshotChunk(chunk));
        } else if (effect instanceof RaftEffect.Apply apply) {
            apply.entries().forEach(this::apply);
        } else if (effect instanceof RaftEffect.Restore restore) {
            restore(restore);
        } else if (effect instanceof RaftEffect.Accepted accepted) {
            submissions.accepted(accepted);
            duties.voterChangeDecided(accepted.token());
        } else if (effect instanceof RaftEffect.Dropped dropped) {
            if (!keepAlives.readEnded(dropped.token(), false)
                    && !linearReads.dropped(dropped)
                    && !submissions.dropped(dropped)) {
                duties.voterChangeDropped(dropped);
            }
        } else if (effect instanceof RaftEffect.RoleChanged) {
            roleChanged();
        } else if (effect instanceof RaftEffect.ReadReady confirmed) {
            if (!keepAlives.readEnded(confirmed.token(), true)) {
                linearReads.confirmed(confirmed);
            }
        } else if (effect instanceof RaftEffect.MembershipChanged) {
            duties.recordStarts();
            context.changes().changed();
        } else if (effect instanceof RaftEffect.Halted halted) {
            halted(halted.reason());
        } else if (effect instanceof RaftEffect.WriteDatabase write) {
            logRequests.write(write.write(), result -> {
                context.outbox().toRaft(new RaftInput.DatabaseWritten(result));
                duties.databaseAnswered();
            });
        } else if (effect instanceof RaftEffect.EncodeSnapshot encode) {
            context.emit(
                    new Effect.EncodeSnapshot(encode.meta(), context.state().capture()));
        } else {
            throw new AssertionError("unhandled " + effect);
        }
    }

    private void send(RaftEffect.Send send) {
        if (send.message() instanceof RaftMessage.VoteReply vote && vote.granted()) {
            context.send(send.to(), LeaderSilences.report(context, vote.term()));
        }
        routing.sendRaft(send.to(), send.message());
    }

    private void votersApplied(Membership next) {
        if (context.member().isCaughtUp() && next.usesDatabase() != appliedMembership.usesDatabase()) {
            context.emit(new Effect.LogLine(
                    Severity.INFO, "the database " + (next.usesDatabase() ? "joins" : "has left") + " the quorum"));
        }
        appliedMembership = next;
        duties.votersApplied();
    }

    private void apply(Entry entry) {
        snapshotSchedule.applied(entry);
        if (entry.kind() == Entry.Kind.MEMBERSHIP) {
            votersApplied(RaftCodec.membershipOf(entry));
        }
        Applied applied = decode(
                "entry " + entry.index() + " of the log", () -> context.state().apply(entry, appliedMembership));
        if (entry.index() > replayThrough && !isNewNode) {
            applied.events().forEach(event -> context.emit(new Effect.PublishEvent(event)));
        }
        if (!applied.changes().isEmpty()) {
            context.emit(new Effect.KeysChanged(applied.changes()));
        }
        leaseExpiry.applied(applied);
        keepAlives.applied(applied);
        submissions.applied(applied);
        if (applied.tableChanged()) {
            context.changes().tableEdited();
        }
        ownRowUpdates.applied(applied);

        if (!applied.events().isEmpty()) {
            context.changes().hurry();
        }
        // Mark the status as changed even if no row is affected, because at least the log position is new.
        if (!applied.affectsOnlyLeases()) {
            applied.affectedNodes().ifPresentOrElse(context.changes()::addRows, context.changes()::changed);
        }
    }

    /**
     * Decodes replicated data. A node that cannot read data of a newer version must not guess: it stops, and its files
     * remain unchanged.
     */
    private static <T> T decode(String what, Supplier<T> decoder) {
        try {
            return decoder.get();
        } catch (WireException e) {
            throw new TooNewException(what, e);
        }
    }

    private void restore(RaftEffect.Restore restore) {
        long eventsBefore = context.state().events().lastNumber();
        context.stateRestored(decode("the state of the cluster", () -> ClusterState.restore(restore.data())));
        appliedMembership = restore.meta().membership();
        snapshotSchedule.begin(restore.meta().index());
        context.emit(new Effect.KeysRestored(context.state().kv().totals().revision()));
        submissions.restored();
        databaseUpdates.restored();
        if (context.raft().applied() > replayThrough && !isNewNode) {
            reportMissedEvents(eventsBefore);
        }
        context.changes().tableChanged();
    }

    /**
     * Publishes the events that this node missed, as far as they are retained. A new node publishes only the last
     * event, so that it continues with the right event number.
     */
    private void reportMissedEvents(long number) {
        List<Event> kept = context.state().events().after(number);
        if (number == 0 && !kept.isEmpty()) {
            kept = kept.subList(kept.size() - 1, kept.size());
        }
        if (!kept.isEmpty() && kept.get(0).number() > number + 1) {
            context.emit(new Effect.PublishEvent(EventLog.gap(EventStream.CLUSTER, number, kept.get(0))));
        }
        kept.forEach(event -> context.emit(new Effect.PublishEvent(event)));
    }

    private void roleChanged() {
        duties.raiseTokens();
        duties.recordStarts();
        submissions.leaderChanged();
        linearReads.leaderChanged();
        keepAlives.leaderChanged();
        duties.runSoon();
        context.changes().changedNow();
    }

    /** Requests a snapshot for a client. */
    public void takeSnapshot(long token) {
        snapshotSchedule.requested(token);
    }

    /** Takes a snapshot of this node's state if one is due. */
    public void snapshot() {
        if (!snapshotSchedule.isDue()) {
            return;
        }
        Optional<SnapshotMeta> meta = raft.snapshotMeta(context.raft().applied());
        if (meta.isPresent()) {
            snapshotSchedule.started(meta.get().index());
            context.emit(new Effect.SaveSnapshot(meta.get(), context.state().capture()));
        } else {
            snapshotSchedule.notNeeded(context.raft().applied());
        }
    }

    /** Records that a snapshot of this node's state is on disk, and trims the log. */
    public void snapshotSaved(SnapshotMeta meta) {
        if (waitingForLog) {
            return;
        }
        snapshotSchedule.saved(meta.index());
        snapshotFailure = Optional.empty();
        context.changes().changed();
        trimmableIndex = Math.max(trimmableIndex, meta.index());
        context.outbox().toRaft(new RaftInput.SnapshotSaved(meta));
        trim();
    }

    /**
     * Trims the log up to the last durable snapshot. While the database works, trimming waits until the database holds
     * the same entries.
     */
    public void trim() {
        boolean databaseHasIt = databaseUpdates.durableIndex() >= trimmableIndex
                || databaseUpdates.problem().isPresent();
        if (databaseHasIt && trimmableIndex > 0) {
            context.emit(new Effect.TrimLog(trimmableIndex));
        }
    }
}
