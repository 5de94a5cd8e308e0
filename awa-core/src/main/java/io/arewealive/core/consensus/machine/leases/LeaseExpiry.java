package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.consensus.keyvalue.KvState.Term;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Expires leases that were not renewed in time. Only the Raft leader does so, with a command in the log. The command
 * has no effect if a renewal precedes it in the log. {@link LockExpiry} may expire the lease of a lock earlier.
 *
 * <p>This node times a lease from when it applied the grant or renewal, and adds a margin for clock drift. The lease
 * holder starts counting earlier than that. All nodes keep these timers, so a leader change does not extend a lease.
 * The exception is a period without a quorum, in which no lease could be renewed: the new leader then restarts all
 * leases with their full duration.
 *
 * <p>{@linkplain LeaseKeepAlives Keep-alives} renew the leases of leaderships without a log entry, so only the Raft
 * leader knows of them. A new leader therefore determines the latest time at which an earlier leader may have confirmed
 * a keep-alive. It treats the leases of leaderships as if they had been renewed at that time.
 *
 * <p>Called from the node's loop only.
 */
public final class LeaseExpiry implements MachinePart {

    private static final int DRIFT_DIVISOR = 100;

    private static final int MAX_PER_STEP = 500;
    private static final int MAX_ENDED = 100;

    /**
     * When a lease expires.
     *
     * @param appliedNanos when its grant or its latest renewal in the log was applied
     * @param isExpiring whether its expiry has been submitted, so that only a renewal in the log can prevent it
     */
    private record Due(long atNanos, long lease, long renewals, long appliedNanos, boolean isExpiring) {

        Due notBefore(long nanos) {
            return new Due(Math.max(atNanos, nanos), lease, renewals, appliedNanos, isExpiring);
        }
    }

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final LeaderSilences silences;
    private final LockExpiry locks;
    private final Map<Long, Due> byLease = new HashMap<>();
    private final TreeSet<Due> byTime =
            new TreeSet<>(Comparator.comparingLong(Due::atNanos).thenComparingLong(Due::lease));
    private boolean isLeader;
    private long appliedIndex;
    /** When a leader last had a quorum, as far as this node knows. */
    private OptionalLong lastQuorumNanos = OptionalLong.empty();

    public LeaseExpiry(MachineContext context, CommandSubmissions submissions) {
        this.context = context;
        this.submissions = submissions;
        this.silences = new LeaderSilences(context);
        this.locks = new LockExpiry(context, this::submit);
    }

    /** Restarts the timers of the leases that an applied command has granted or renewed. */
    public void applied(Applied applied) {
        appliedIndex = applied.index();
        applied.leases().forEach(this::startTimer);
        applied.leases().forEach(locks::applied);
        if (byLease.size() > 2 * context.state().kv().totals().leases() + MAX_ENDED) {
            forgetEnded();
        }
    }

    /**
     * Removes the timers of leases that no longer exist. They would otherwise pile up, because this class is not told
     * when a lease is released or expires, and timers fire only on the leader.
     */
    private void forgetEnded() {
        List.copyOf(byLease.keySet()).stream()
                .filter(lease -> context.state().kv().term(lease).isEmpty())
                .forEach(this::cancel);
        locks.forgetEnded();
    }

    private void startTimer(Long lease) {
        context.state().kv().term(lease).ifPresentOrElse(this::startTimer, () -> cancel(lease));
    }

    /**
     * Starts the timer of a lease, normally at the current time.
     *
     * <p>The timer is backdated if this node is replaying a log that it took over from the database. Before the
     * takeover, this node has waited while the log stayed unchanged, and no lease was renewed during that wait. The
     * timer therefore counts from the beginning of the wait. Otherwise a new instance would wait first for the
     * takeover, and then for the whole lease.
     */
    private void startTimer(Term term) {
        long now = context.nanos();
        long from = context.raft()
                .database()
                .silence()
                .filter(silence -> !context.member().isCaughtUp() && appliedIndex <= silence.lastIndex())
                .map(RaftView.Silence::sinceNanos)
                .orElse(now);
        schedule(new Due(from + durationNanos(term), term.lease(), term.renewals(), now, false));
    }

    private static long durationNanos(Term term) {
        return withDrift(Duration.ofMillis(term.millis()).toNanos());
    }

    private static long withDrift(long nanos) {
        return nanos + nanos / DRIFT_DIVISOR;
    }

    /**
     * Restarts the timers of leases for a renewal that is not committed. Returns false, and changes nothing, if any of the leases no
     * longer exists or is about to expire.
     */
    boolean restart(List<Long> leases) {
        List<Due> restarted = new ArrayList<>();
        for (long lease : leases) {
            Due due = byLease.get(lease);
            Optional<Term> term = context.state().kv().term(lease);
            if (!isLeader || due == null || due.isExpiring() || term.isEmpty()) {
                return false;
            }
            restarted.add(due.notBefore(context.nanos() + durationNanos(term.get())));
        }
        restarted.forEach(this::schedule);
        return true;
    }

    /**
     * Returns the earliest time at which this node, as the leader, expires a lease. The lease of a lock may expire
     * sooner.
     */
    public OptionalLong endNanos(long lease) {
        Due due = byLease.get(lease);
        return isLeader && due != null ? OptionalLong.of(due.atNanos()) : OptionalLong.empty();
    }

    /**
     * Handles a voter's report of when it last heard from a leader. A voter sends this report just before it votes for
     * this node.
     */
    void silenceReported(NodeId voter, LeaseMessage.LeaderSilence silence) {
        silences.reported(voter, silence);
    }

    private void schedule(Due due) {
        cancel(due.lease());
        byLease.put(due.lease(), due);
        byTime.add(due);
    }

    private void cancel(long lease) {
        Due before = byLease.remove(lease);
        if (before != null) {
            byTime.remove(before);
        }
    }

    /** Expires due leases if this node is the leader. */
    public void tick() {
        if (!context.isLeader()) {
            isLeader = false;
            if (context.raft().quorum()) {
                lastQuorumNanos = OptionalLong.of(context.nanos());
            }
            return;
        }
        if (!isLeader) {
            isLeader = true;
            becomeLeader();
            locks.becomeLeader();
        }
        assert byLease.size() == byTime.size() : "a lease without its timer";
        locks.tick();
        long now = context.nanos();
        for (int i = 0; i < MAX_PER_STEP && !byTime.isEmpty() && byTime.first().atNanos() - now <= 0; i++) {
            expire(byTime.first());
        }
    }

    /**
     * Prepares the expiry times when this node becomes the leader. Leases that came from a snapshot get their first
     * timer here.
     */
    private void becomeLeader() {
        Map<Long, Due> before = wasRenewalPossible() ? Map.copyOf(byLease) : Map.of();
        byLease.clear();
        byTime.clear();
        long lastKeepAlive = silences.lastKeepAliveNanos();
        for (Term term : context.state().kv().terms()) {
            Due due = before.get(term.lease());
            if (due != null && due.renewals() == term.renewals()) {
                schedule(
                        context.state().kv().holdsLeadership(term.lease()) ? keptAlive(due, term, lastKeepAlive) : due);
            } else {
                startTimer(term);
            }
        }
    }

    /** Returns the expiry of a lease that an earlier leader may have kept alive until the given time. */
    private static Due keptAlive(Due due, Term term, long untilNanos) {
        long latest = due.appliedNanos() + withDrift(LeaseKeepAlives.MAX_UNLOGGED_NANOS);
        return due.notBefore(Math.min(untilNanos, latest) + durationNanos(term));
    }

    /** Returns true if leases could be renewed until now, apart from a gap no longer than an election timeout. */
    private boolean wasRenewalPossible() {
        long maxGap = context.tuning().raft().electionMax().toNanos();
        return lastQuorumNanos.isPresent() && context.nanos() - lastQuorumNanos.getAsLong() <= maxGap;
    }

    private void expire(Due due) {
        cancel(due.lease());
        Optional<Term> term = context.state().kv().term(due.lease());
        if (term.isEmpty() || term.get().renewals() != due.renewals()) {
            return;
        }
        submit(new Command.ExpireLease(due.lease(), due.renewals()));
        schedule(new Due(
                context.nanos() + 2 * CommandSubmissions.OWN_TIMEOUT_NANOS,
                due.lease(),
                due.renewals(),
                due.appliedNanos(),
                true)); // retries if the command is lost
    }

    private void submit(Command command) {
        submissions.submitAsLeader("", command);
    }

    @Override
    public long deadlineNanos() {
        return !isLeader || byTime.isEmpty()
                ? Long.MAX_VALUE
                : Math.min(byTime.first().atNanos(), locks.deadlineNanos());
    }
}
