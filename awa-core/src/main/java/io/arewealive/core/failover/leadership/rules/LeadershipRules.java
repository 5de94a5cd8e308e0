package io.arewealive.core.failover.leadership.rules;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.HeldLeadership.Resignation;
import io.arewealive.core.failover.leadership.rules.HeldLeadership.Stage;
import io.arewealive.core.failover.leadership.rules.OrphanedLeases.OrphanedLease;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.core.failover.lease.rules.ShorterLease;
import io.arewealive.status.Fitness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Elects leaders: decides which leaderships this node claims, renews and releases. These rules ensure that a leadership
 * never has two leaders at once, whatever happens to processes, clocks and networks:
 *
 * <ol>
 *   <li>The holder is recorded in a key that is bound to a lease. A single write grants the lease and creates the key,
 *       if the key does not exist.
 *   <li>The store times the lease from when it was written. The holder times the lease from when it sent the request,
 *       and relies on only nine tenths of the duration.
 *   <li>When those nine tenths have elapsed, everything on this node is notified of the loss before the store lets
 *       other nodes take over. This node keeps trying to renew the lease until its tasks have stopped.
 *   <li>If the outcome of a write is unknown, the record is read back. This node does not lead until then.
 *   <li>A lease is released only after everything on this node has been notified and has stopped, or if the holder's
 *       process has provably exited. In the second case, a single write revokes the old lease and grants the new lease.
 * </ol>
 *
 * <p>Does no I/O: events and the time are the input, and decisions are the output. Not thread-safe.
 */
public final class LeadershipRules {

    /**
     * How long a better candidate must be available before this node hands a leadership over to it. A candidate is
     * better if it has a higher priority, or if it holds less than its share of a balancing group.
     */
    static final Duration PREEMPTION_DELAY = Duration.ofSeconds(10);

    /** How long this node must be avoided because of its health before it hands its leaderships over. */
    static final Duration HEALTH_GRACE = Duration.ofSeconds(30);

    private static final int MAX_GIVEN_UP = 10_000;

    private static final long NEVER = Long.MAX_VALUE;

    private static final String RESIGNED = LeadershipEnd.RELEASED.text();

    private final long incarnation;
    private final String exitProofDigest;
    private final Map<String, HeldLeadership> leaderships = new TreeMap<>();
    private final List<LeadershipDecision> decisions = new ArrayList<>();
    private final LeadershipWrites writes = new LeadershipWrites(decisions::add);
    private final Candidacies candidacies = new Candidacies(writes);
    private final Claims claims = new Claims(writes);
    private final Renewals renewals = new Renewals(writes, leaderships.values());
    private final OrphanedLeases orphanedLeases = new OrphanedLeases();
    private final TaskFailures failures = new TaskFailures();
    private final FailingTasks failing = new FailingTasks();

    /**
     * The numbers of the leases that this process has given up. The holder record of a lease may become visible late,
     * after the lease was given up. This set keeps such a record from making this node lead again.
     */
    private final Set<Long> givenUp = BoundedMap.set(MAX_GIVEN_UP);

    private Optional<GroupPlan> plan = Optional.empty();
    private LeaseTiming timing;
    private long nowNanos;
    private long deadline = NEVER;
    private OptionalLong avoidedSinceNanos = OptionalLong.empty();
    private boolean quorum;
    private LongPredicate isLeaseLost = requestedNanos -> false;

    /**
     * Creates the rules for one incarnation of a node.
     *
     * @param start the incarnation of this node
     * @param seal the digest of the secret that proves that this process has exited; empty if there is no guard process
     */
    public LeadershipRules(long start, String seal, LeaseTiming timing) {
        this.incarnation = start;
        this.exitProofDigest = seal;
        this.timing = timing;
    }

    /** Changes the lease timing. Leases that this node already holds are changed without a handover. */
    public void setTiming(LeaseTiming now) {
        timing = now;
    }

    /** Makes this node a candidate, or changes its options. */
    public void enter(String name, int priority, boolean preempt) {
        HeldLeadership leadership = leaderships.computeIfAbsent(name, unused -> new HeldLeadership(name, timing));
        if (!leadership.candidate.isEntered() && leadership.stage() == Stage.HOLDING) {
            // This node has withdrawn from the election and is now rejoining it, but still holds the old lease. Resign
            // first, because the listeners from before the withdrawal must be told that the leadership is lost.
            leadership.resign(Resignation.REQUESTED);
        }
        leadership.candidate.enter(priority, preempt);
    }

    /** Sets the balancing group of a leadership; empty for none. */
    public void setGroup(String name, String group) {
        findCandidate(name).ifPresent(candidate -> candidate.setGroup(group));
    }

    /**
     * Sets whether a task or a driver on this node needs this leadership. While such a node is online, nodes without
     * work are not elected.
     */
    public void hasWork(String name, boolean now) {
        findCandidate(name).ifPresent(candidate -> candidate.setWork(now));
    }

    /** Sets the hook names that this node's candidate record lists. */
    public void setHooks(String name, List<String> hooks) {
        findCandidate(name).ifPresent(candidate -> candidate.setHooks(hooks));
    }

    /**
     * Limits how long the lease is renewed while tasks stop after a resignation, a withdrawal or a missed renewal. By
     * default there is no limit.
     */
    public void setStopTimeout(String name, Duration time) {
        findCandidate(name).ifPresent(candidate -> candidate.setStopTimeout(time));
    }

    /**
     * Sets whether hooks or a package are the only work of a leadership on this node. They have their own time limits,
     * so the lease is not renewed indefinitely while they stop. A pending resignation is never limited in this way,
     * because it may concern the tasks of an earlier candidacy.
     */
    public void setOnlyHooks(String name, boolean only) {
        find(name, leadership -> !only || leadership.resignation() == Resignation.NONE)
                .ifPresent(leadership -> leadership.candidate.setOnlyHooks(only));
    }

    /**
     * Extends the time that hooks and packages on this node may take to stop after a resignation or withdrawal. The
     * lease is renewed for that long.
     */
    public void extendHandover(String name, Duration handover) {
        findCandidate(name).ifPresent(candidate -> candidate.extendHandover(handover));
    }

    /**
     * Declares that another process stops the work for this leadership when this process exits or stops responding.
     *
     * @param proof the digest of the secret that the other process sends once the work is stopped
     * @param stop how long stopping may take. This time is added to the lease in the store. If the current lease allows
     *     less time for the stop, this node gives that lease up
     */
    public void setExternalStop(String name, Supplier<String> proof, Duration stop) {
        findCandidate(name).ifPresent(candidate -> candidate.setExternalStop(proof, stop));
    }

    /**
     * Sets whether the leadership is <i>frozen</i>, which means that the holder keeps it indefinitely, even without a
     * quorum. A frozen leadership is released only by its holder, or by a node with proof that the holder has exited.
     */
    public void freeze(String name, boolean frozen) {
        findCandidate(name).ifPresent(candidate -> candidate.setFreezing(frozen));
    }

    /**
     * Makes a leadership always use the configured lease, even if this node chooses a
     * {@linkplain LeaseTiming long lease}. This is needed because the fencing and watchdog timeouts are derived from
     * the configured lease.
     */
    public void fixLease(String name) {
        findCandidate(name).ifPresent(LocalCandidate::fixLease);
    }

    /** Withdraws the candidacy of this node. */
    public void withdraw(String name) {
        findCandidate(name).ifPresent(candidate -> candidate.withdraw());
    }

    /** Hands the leadership over, if this node holds it. This node does not claim it again before the pause is over. */
    public void resign(String name, Duration pause, long nanos) {
        find(name, leadership -> leadership.stage() == Stage.HOLDING).ifPresent(leadership -> {
            leadership.resign(Resignation.REQUESTED);
            leadership.pauseUntil(nanos + pause.toNanos());
        });
    }

    /** Hands the leadership over like {@link #resign}, because its task has failed. */
    public void taskFailed(String name, String failure, Duration ranFor, Duration pause, long nanos) {
        resign(name, pause, nanos);
        find(name, leadership -> leadership.stage() == Stage.HOLDING).ifPresent(leadership -> {
            leadership.resign(Resignation.TASK_FAILED);
            failures.add(leadership.candidate, failure, nanos);
            failing.add(name, ranFor, pause, nanos);
        });
    }

    /** Reports that everything on this node has been notified of the loss and has stopped. */
    public void stopped(String name, long token, long nanos) {
        find(name, leadership -> leadership.stage() == Stage.STOPPING && leadership.token() == token)
                .ifPresent(leadership -> leadership.workStopped(nanos));
    }

    private Optional<LocalCandidate> findCandidate(String name) {
        return find(name, unused -> true).map(leadership -> leadership.candidate);
    }

    private Optional<HeldLeadership> find(String name, Predicate<HeldLeadership> which) {
        return Optional.ofNullable(leaderships.get(name)).filter(which);
    }

    /**
     * Reports that the process with this exit proof has exited, so that its leases can be released. Leases of this
     * process itself are not affected.
     */
    public void processEnded(String endedProofDigest) {
        if (!endedProofDigest.isEmpty() && !endedProofDigest.equals(exitProofDigest)) {
            orphanedLeases.ended(endedProofDigest);
        }
    }

    /**
     * Sets the predicate that tells whether the cluster may have forgotten a lease. The predicate receives the time at
     * which the lease was requested.
     *
     * <p>This node does not use a lease that may have been forgotten, even if the holder record names this node. Such a
     * record proves nothing: the claim may have failed, and a cluster recovery may have applied the claim later.
     */
    public void leasesLost(LongPredicate requestedNanos) {
        isLeaseLost = requestedNanos;
    }

    /** Reports the outcome of a write. */
    public void written(long number, Outcome outcome, long nanos) {
        nowNanos = nanos;
        writes.remove(number).ifPresent(done -> written(done, outcome));
    }

    private void written(LeadershipWrites.Pending done, Outcome outcome) {
        if (done.write() instanceof LeadershipDecision.Claim claim) {
            find(claim.name(), unused -> true).ifPresent(leadership -> leadership.claimAnswered(claim, outcome));
        } else if (done.write() instanceof LeadershipDecision.ClaimEach shared) {
            shared.claims()
                    .forEach(claim -> find(claim.name(), unused -> true)
                            .ifPresent(leadership -> leadership.sharedClaimEnded(claim)));
        } else if (done.write() instanceof LeadershipDecision.Renew renew) {
            renewals.answered(renew, new RenewedLease.Ticket(done.nanos()), outcome, nowNanos);
        } else if (done.write() instanceof LeadershipDecision.ChangeLease change && outcome.isDone()) {
            find(change.name(), unused -> true)
                    .ifPresent(leadership -> leadership.granted.changeConfirmed(change.number(), change.timing()));
        } else if (done.write() instanceof LeadershipDecision.Enter enter) {
            candidacies.written(enter.candidacies().keySet());
        } else if (done.write() instanceof LeadershipDecision.Withdraw withdraw) {
            candidacies.written(withdraw.candidacies().keySet());
        }
    }

    /**
     * Evaluates all leaderships, and returns the decisions to execute.
     *
     * @param wall the wall-clock time, which is only recorded for operators
     */
    public List<LeadershipDecision> decide(ClusterSnapshot snapshot, long nanos, Instant wall) {
        nowNanos = nanos;
        deadline = Math.min(failures.forgetDue(nanos), failing.forgetDue(nanos));
        quorum = snapshot.quorum();
        avoidedSinceNanos = snapshot.fitnessOf(snapshot.self()) == Fitness.AVOIDED && !leaderships.isEmpty()
                ? OptionalLong.of(avoidedSinceNanos.orElse(nanos))
                : OptionalLong.empty();
        for (long number : writes.lost(nanos)) {
            written(number, new Outcome.Unknown(CommandId.madeAt(0), "no outcome was reported"), nanos);
        }
        renewals.repeatRefused(snapshot, timing, nanos);
        SortedMap<String, OrphanedLease> left = orphanedLeases.findReleasable(snapshot, nowNanos);
        ClusterSnapshot free = snapshot.without(left.keySet());
        left.forEach((name, each) -> releaseOrphaned(name, each, free));
        updatePlan(free);

        for (HeldLeadership leadership : List.copyOf(leaderships.values())) {
            candidacies.update(leadership.candidate, failures, failing, snapshot, nowNanos);
            if (leaderships.size() <= LeadershipWrites.FEW) {
                candidacies.flush(nowNanos);
            }
            switch (leadership.stage()) {
                case WAITING ->
                    claimIfVacant(
                            leadership,
                            free,
                            Optional.ofNullable(left.get(leadership.name)).map(OrphanedLease::held),
                            wall);
                case CLAIMING -> {}
                case STOPPING -> keep(leadership, snapshot);
                case HOLDING -> hold(leadership, snapshot);
                case RELEASING -> release(leadership, snapshot);
            }
        }
        renewals.flush(timing, nowNanos);
        candidacies.flush(nowNanos);
        claims.flush(nowNanos);
        leaderships.values().forEach(leadership -> wakeAt(leadership.deadlineNanos(nowNanos)));
        List<LeadershipDecision> now = List.copyOf(decisions);
        decisions.clear();
        return now;
    }

    private void updatePlan(ClusterSnapshot snapshot) {
        boolean hasGroup = false;
        Map<String, Boolean> own = new HashMap<>();
        for (HeldLeadership leadership : leaderships.values()) {
            hasGroup |= !leadership.candidate.group().isEmpty();
            if (!leadership.candidate.group().isEmpty() && leadership.stage() != Stage.WAITING) {
                own.put(leadership.name, leadership.isTaken());
            }
        }
        plan = hasGroup && snapshot.complete()
                ? plan.filter(last -> last.isFor(snapshot, own)).or(() -> Optional.of(new GroupPlan(snapshot, own)))
                : Optional.empty();
    }

    /** Returns when {@link #decide} must be called again, even if nothing changes. */
    public long deadlineNanos() {
        return deadline;
    }

    private void wakeAt(long nanos) {
        deadline = Math.min(deadline, nanos);
    }

    /**
     * Releases the lease of an exited process. Does nothing if this node is waiting to claim the leadership, because
     * the claim itself revokes the lease. The release is delayed until this node's turn, so that nodes earlier in the
     * claim order can act first.
     */
    private void releaseOrphaned(String name, OrphanedLease left, ClusterSnapshot free) {
        if (find(name, leadership -> leadership.candidate.isEntered() && leadership.stage() == Stage.WAITING)
                .isPresent()) {
            return;
        }
        HeldLease held = left.held();
        int turns = held.holder().node().equals(free.self()) ? 0 : new LeaderPlacement(name, free).turnOf(free.self());
        long turn = left.firstSeenNanos() + timing.claimDelay(turns).toNanos();
        if (nowNanos - turn < 0) {
            wakeAt(turn);
        } else {
            orphanedLeases.handled(held, nowNanos);
            write(new LeadershipDecision.Release(
                    writes.nextNumber(), LeadershipWrites.TIMEOUT, name, held.lease(), Optional.empty()));
        }
    }

    private void claimIfVacant(
            HeldLeadership leadership, ClusterSnapshot snapshot, Optional<HeldLease> left, Instant wall) {
        Optional<HeldLease> held = snapshot.leadershipState(leadership.name).held();
        if (!snapshot.complete()
                || snapshot.leadershipState(leadership.name).problem().isPresent()) {
            return;
        }
        boolean isOwn = held.filter(each -> isOwn(each.holder(), snapshot)).isPresent();
        if (!leadership.candidate.isEntered() && !isOwn) {
            forget(leadership, snapshot);
        } else if (held.isPresent()) {
            leadership.seenHeld();
            handleHolder(leadership, held.get(), snapshot);
        } else if (nowNanos - leadership.claimableNanos(nowNanos) < 0) {
            wakeAt(leadership.claimableNanos(nowNanos));
        } else if (snapshot.quorum()) {
            long since = leadership.seenVacant(claims.countVacancies(leaderships.values(), snapshot), nowNanos);
            if (claims.areMany()
                    || (!leadership.candidate.hasWork() && LeaderPlacement.someoneHasWork(leadership.name, snapshot))) {
                return;
            }
            var placement = new LeaderPlacement(
                    leadership.name, snapshot, plan.flatMap(each -> each.successorOf(leadership.name)));
            long turn = since
                    + placement
                            .claimDelay(
                                    snapshot.self(),
                                    timing,
                                    leadership.peakVacancies(),
                                    candidacies.isBeingWritten(leadership.name))
                            .toNanos();
            if (nowNanos - turn < 0) {
                wakeAt(turn);
            } else {
                claim(leadership, snapshot, left, placement, wall);
            }
        }
    }

    /** Returns true if the holder is this process or an earlier incarnation of this node. */
    private boolean isOwn(LeaderRecord holder, ClusterSnapshot snapshot) {
        return holder.node().equals(snapshot.self()) && holder.start() <= incarnation;
    }

    private void forget(HeldLeadership leadership, ClusterSnapshot snapshot) {
        if (candidacies.isWithdrawn(leadership.candidate, snapshot)) {
            leaderships.remove(leadership.name);
        }
    }

    /**
     * Handles a holder record that this node sees while it is waiting for the leadership. The lease in the record may
     * be this node's own, either from a claim with an unknown outcome or from an earlier incarnation. If the lease
     * belongs to another node and the leadership is {@linkplain #freeze frozen}, this node renews the lease on the
     * holder's behalf.
     */
    private void handleHolder(HeldLeadership leadership, HeldLease held, ClusterSnapshot snapshot) {
        LeaderRecord holder = held.holder();
        if (!isOwn(holder, snapshot)) {
            if (snapshot.quorum() && leadership.takeForeignRenewal(nowNanos)) {
                write(new LeadershipDecision.Renew(
                        writes.nextNumber(), LeadershipWrites.TIMEOUT, List.of(held.lease())));
            }
            return;
        }
        leadership.found(held, nowNanos);
        if (holder.start() < incarnation
                || !leadership.candidate.isEntered()
                || givenUp.contains(held.lease())
                || isLeaseLost.test(leadership.claimedNanos())) {
            leadership.end(holder.start() < incarnation ? "its process has ended" : RESIGNED, 0, nowNanos);
        }
    }

    private void claim(
            HeldLeadership leadership,
            ClusterSnapshot snapshot,
            Optional<HeldLease> left,
            LeaderPlacement placement,
            Instant wall) {
        left.ifPresent(held -> orphanedLeases.handled(held, nowNanos));
        var holder = new LeaderRecord(
                snapshot.self(),
                snapshot.name(),
                incarnation,
                leadership.candidate.exitProofDigest(exitProofDigest),
                wall,
                snapshot.leadershipState(leadership.name).before().map(ClusterSnapshot.PreviousHolder::name),
                placement.why(snapshot.self()),
                Optional.empty());
        long number = writes.nextNumber();
        LeaseTiming wanted = leadership.select(timing);
        leadership.claimSent(number, wanted, nowNanos);
        claims.add(new LeadershipDecision.Claim(
                number, wanted.tenure(), leadership.name, holder, leadership.duration(wanted), left));
    }

    private void hold(HeldLeadership leadership, ClusterSnapshot snapshot) {
        boolean isDeleted = snapshot.complete()
                && leadership.observeLoss(
                        snapshot.leadershipState(leadership.name).held());
        if (isDeleted || leadership.lease().isGone()) {
            stop(leadership, Optional.of("its lease has ended"), 0);
        } else if (leadership.lease().isOver(nowNanos)) {
            stop(
                    leadership,
                    Optional.of("its lease was not renewed in time"),
                    leadership.candidate.missedRenewalNanos());
        } else if (leadership.resignation() == Resignation.TASK_FAILED) {
            stop(leadership, Optional.empty(), LocalCandidate.UNLIMITED.toNanos());
        } else if (!leadership.candidate.isEntered() || leadership.resignation() == Resignation.REQUESTED) {
            stop(leadership, Optional.empty(), leadership.candidate.resignationNanos());
        } else if (leadership.isOutgrown()) {
            handOver(leadership, "its stop timeout or its behaviour without a quorum has changed");
        } else if (!leadership.candidate.hasWork()
                && snapshot.complete()
                && LeaderPlacement.someoneHasWork(leadership.name, snapshot)) {
            handOver(leadership, "another node has a task for it, and this one has none");
        } else if (yieldsToFitNode(leadership, snapshot)) {
            handOver(leadership, "an essential health check is not up on this node");
        } else if (isPreempted(leadership, snapshot)) {
            handOver(
                    leadership,
                    isExcess(leadership)
                            ? "it had more than its share of the group " + leadership.candidate.group()
                            : "a node with a higher priority is available");
        } else {
            leadership.takePermission(nowNanos).ifPresent(decisions::add);
            followTiming(leadership, snapshot);
            if (leadership.lease().isRenewalDue(nowNanos)) {
                renewals.add(leadership);
            }
        }
    }

    private void followTiming(HeldLeadership leadership, ClusterSnapshot snapshot) {
        if (leadership.isFrozen()) {
            return;
        }
        LeaseTiming wanted = leadership.select(timing);
        leadership.follow(wanted);
        if (!leadership.granted.isChangeDue(wanted, nowNanos) || !snapshot.quorum() || writes.areMany()) {
            return;
        }
        Optional<HeldLease> held = snapshot.leadershipState(leadership.name).held();
        if (leadership.isHeldBy(held)) {
            long number = writes.nextNumber();
            leadership.granted.changeSent(number, nowNanos);
            write(new LeadershipDecision.ChangeLease(
                    number,
                    LeadershipWrites.TIMEOUT,
                    leadership.name,
                    held.orElseThrow().revision(),
                    wanted,
                    leadership.duration(wanted)));
        }
    }

    /**
     * Returns true if this node has been avoided for the grace period, and a candidate that is known to be up can take
     * over. Without a quorum, no candidate could. Failover packages have their own probes, and never move for this
     * reason.
     */
    private boolean yieldsToFitNode(HeldLeadership leadership, ClusterSnapshot snapshot) {
        return nowNanos - avoidedSinceNanos.orElse(nowNanos) >= HEALTH_GRACE.toNanos()
                && snapshot.quorum()
                && snapshot.complete()
                && !leadership.candidate.hasFixedLease()
                && new LeaderPlacement(leadership.name, snapshot).hasFitCandidate();
    }

    private boolean isPreempted(HeldLeadership leadership, ClusterSnapshot snapshot) {
        boolean isBetterAvailable = leadership.candidate.preempts()
                && snapshot.complete()
                && new LeaderPlacement(leadership.name, snapshot)
                        .findBetter(leadership.candidate.priority())
                        .isPresent();
        OptionalLong since = leadership.seenRival(isBetterAvailable || isExcess(leadership), nowNanos);
        since.ifPresent(nanos -> wakeAt(nanos + PREEMPTION_DELAY.toNanos()));
        return nowNanos - since.orElse(nowNanos) >= PREEMPTION_DELAY.toNanos();
    }

    private boolean isExcess(HeldLeadership leadership) {
        return !leadership.candidate.group().isEmpty()
                && plan.filter(each -> each.isExcess(leadership.name)).isPresent();
    }

    /**
     * Hands the leadership over, and keeps the lease until the work has stopped, however long that takes. The wait has
     * no limit because a move that these rules initiate is never urgent enough to risk running the work twice.
     */
    private void handOver(HeldLeadership leadership, String why) {
        stop(leadership, Optional.of(why), LocalCandidate.UNLIMITED.toNanos());
    }

    private void keep(HeldLeadership leadership, ClusterSnapshot snapshot) {
        if (!leadership.isKept(nowNanos) || !leadership.lease().isRenewalDue(nowNanos)) {
            return;
        }
        renewals.add(leadership);
        Optional<HeldLease> held = snapshot.leadershipState(leadership.name).held();
        if (snapshot.quorum()
                && leadership.isStopOverdue(nowNanos)
                && leadership.isHeldBy(held)
                && !held.orElseThrow().holder().isStopOverdue()) {
            write(new LeadershipDecision.Update(
                    writes.nextNumber(),
                    LeadershipWrites.TIMEOUT,
                    leadership.name,
                    held.orElseThrow().withStopOverdue()));
        }
    }

    /**
     * Stops leading, and tells the work on this node to stop if it has started.
     *
     * @param cause the reason; empty if the application has resigned
     */
    private void stop(HeldLeadership leadership, Optional<String> cause, long keptNanos) {
        String why = cause.orElse(RESIGNED);
        givenUp.add(leadership.token());
        leadership.end(why, keptNanos, nowNanos);
        if (leadership.stage() == Stage.STOPPING) {
            decisions.add(new LeadershipDecision.Stop(leadership.name, leadership.token(), why, cause.isEmpty()));
        }
    }

    private void release(HeldLeadership leadership, ClusterSnapshot snapshot) {
        Optional<HeldLease> held = snapshot.leadershipState(leadership.name).held();
        if (snapshot.complete() && !leadership.isHeldBy(held)) {
            leadership.reset();

            wakeAt(nowNanos);
        } else if (leadership.takeRelease(nowNanos)) {
            Optional<String> reason = leadership.takeReason();
            Optional<HeldLease> last = Optional.empty();
            if (reason.isPresent() && leadership.isHeldBy(held)) {
                HeldLease current = held.orElseThrow();
                if (current.holder().end().isEmpty()) {
                    last = Optional.of(current.ending(reason.get()));
                }
            }
            write(new LeadershipDecision.Release(
                    writes.nextNumber(), LeadershipWrites.TIMEOUT, leadership.name, leadership.token(), last));
        }
    }

    private void write(LeadershipDecision.Write write) {
        writes.add(write, nowNanos);
    }

    /**
     * If a leadership's lease has expired, returns when the last confirmed renewal was sent. Returns empty if the lease
     * has not expired. Called when the leadership is stopped.
     */
    public OptionalLong expiredSince(String name) {
        return Objects.requireNonNull(leaderships.get(name)).lease().expiredSince(nowNanos);
    }

    /**
     * Returns the lease that this node holds and renews for a leadership, including while its work is stopping.
     */
    public Optional<KeptLease> keptLease(String name) {
        return find(
                        name,
                        leadership -> leadership.isKept(nowNanos)
                                && leadership.lease().isHeld(nowNanos))
                .map(leadership ->
                        new KeptLease(leadership.token(), leadership.lease().untilNanos()));
    }

    /**
     * Returns the shortened leases that a closing node should set for leaderships whose tasks have not stopped. Only
     * leaderships with a {@linkplain LeaseTiming long lease} are included. A leadership is excluded if this node's
     * candidate has or had a hook, because another process may rely on the current lease.
     */
    public List<ShorterLease> leftBehind() {
        return leaderships.values().stream()
                .filter(each -> each.stage() == Stage.STOPPING && each.hasLongLease() && !each.candidate.hasHadHooks())
                .map(each -> new ShorterLease(each.name, each.token(), each.duration(timing.fixed())))
                .toList();
    }

    /** Returns whether this node neither holds nor competes for any leadership. */
    public boolean isDone() {
        return leaderships.isEmpty();
    }

    /**
     * Returns true if this node is waiting for its turn to claim a vacant leadership, or for a quorum. The rules must
     * then be evaluated after every change of the available nodes.
     */
    public boolean isWaitingForTurn() {
        return (!quorum && !leaderships.isEmpty())
                || leaderships.values().stream().anyMatch(HeldLeadership::awaitsTurn);
    }
}
