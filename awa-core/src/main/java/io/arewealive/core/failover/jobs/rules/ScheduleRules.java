package io.arewealive.core.failover.jobs.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.core.failover.lease.rules.ShorterLease;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import io.arewealive.internal.RunHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Decides when this node runs scheduled jobs, so that each due time is run once in the cluster.
 *
 * <p>The last run of each job is stored in a record. A node that finds a job due claims the run by writing this record,
 * on condition that the record has not changed. Only one node succeeds, and it runs the job only after it has seen its
 * own write. If that node is lost before it records the outcome, the outcome is unknown. The record also states whether
 * another attempt follows.
 *
 * <p>The claim also grants a lease, and no other run of the job is claimed while the lease exists. The node renews the
 * lease until the run has finished. If the renewals fail, the node interrupts the run before the store can expire the
 * lease.
 *
 * <p>Does no I/O: events and the time are the input, and decisions are the output. Not thread-safe.
 */
public final class ScheduleRules {

    /**
     * The default job lease while the only node of a cluster is being debugged. It is long because a breakpoint
     * suspends the thread that renews the lease.
     */
    public static final Duration DEBUG_LEASE = Duration.ofMinutes(10);

    private static final Duration BROKEN_RETRY_DELAY = Duration.ofMinutes(1);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final int MAX_EARLIER_RUNS = 2_000;

    private final long incarnation;
    private final Map<String, ScheduledJob> jobs = new LinkedHashMap<>();
    private final String exitProofDigest;
    private final AbandonedRuns abandonedRuns;
    private final Agenda agenda = new Agenda();
    private final PendingWrites writes = new PendingWrites(agenda);
    private final WriteLimit runWrites = new WriteLimit(writes);
    private final WriteLimit otherWrites = new WriteLimit(writes);
    private final JobRegistrations registrations = new JobRegistrations(otherWrites, agenda);
    private final ScheduleConflicts conflicts = new ScheduleConflicts();
    private final RunQueue queue = new RunQueue();

    /** The jobs that wait for another node's claim, or for a run that is in progress without a lease. */
    private final Set<String> waitingForOthers = new HashSet<>();

    /** The jobs whose run record is being rewritten in a smaller form to save space. */
    private final Set<String> trimming = new HashSet<>();

    private final List<JobDecision> decisions = new ArrayList<>();

    private long deadline = Long.MAX_VALUE;
    private int simultaneous;
    private boolean isWaitingForOthers;
    private boolean isClosing;
    private boolean isDebugged;
    private OptionalLong leasesLostAt = OptionalLong.empty();

    private LeaseTiming leadershipTiming;
    private RecordSpace space = RecordSpace.AMPLE;

    /**
     * Creates the rules for one incarnation of a node.
     *
     * @param start the incarnation of this node
     * @param exitProofDigest the digest of the secret that proves that this process has exited; empty if there is no
     *     guard process
     * @param timing the lease timing of leaderships, which is also the shortest job lease
     */
    public ScheduleRules(long start, String exitProofDigest, LeaseTiming timing) {
        this.incarnation = start;
        this.exitProofDigest = exitProofDigest;
        this.abandonedRuns = new AbandonedRuns(start, agenda, otherWrites);
        this.leadershipTiming = timing;
    }

    /** Sets the lease timing of leaderships, which determines the shortest lease of future runs. */
    public void setTiming(LeaseTiming timing) {
        leadershipTiming = timing;
    }

    /**
     * Gives future runs the {@link #DEBUG_LEASE} by default, provided that this node is alone in the node table when it
     * claims them.
     */
    public void allowForBreakpoints() {
        isDebugged = true;
    }

    /** Reports the total size of AWA's records, which determines whether run records are trimmed. */
    public void setRecordBytes(long bytes) {
        RecordSpace before = space;
        space = before.at(bytes);
        if (space == RecordSpace.EXHAUSTED && before != space) {
            agenda.addAll();
        }
    }

    /** Limits the number of concurrent runs on this node. Must be called before the first job is registered. */
    public void limitRuns(int runs) {
        queue.setLimit(runs);
    }

    /**
     * Registers a job on this node.
     *
     * @param catchesUp whether the job catches up on a missed run
     * @param now the wall-clock time. If the cluster does not know the job, earlier due times do not count as missed
     */
    public void enter(String name, DueTimes due, boolean catchesUp, JobOptions options, Instant now) {
        OptionalLong limit =
                options.timeLimit().stream().mapToLong(Duration::toMillis).findAny();
        var definition = new ScheduledJob.Definition(
                due, options, new JobDefinition(due.text(), catchesUp, limit, queue.limit()), now);
        ScheduledJob job = jobs.computeIfAbsent(name, unused -> new ScheduledJob(name, definition));
        job.definition = definition;
        job.isRegistered = !isClosing;
        job.isAnnounced = false;
        job.stopNanos = OptionalLong.empty();
        job.notBeforeNanos = Optional.empty();
        agenda.add(name);
    }

    /** Reports that the process with this exit proof has exited, so that the leases of its runs can be released. */
    public void processEnded(String endedProofDigest) {
        if (!endedProofDigest.isEmpty()) {
            abandonedRuns.processEnded(endedProofDigest);
        }
    }

    /**
     * Tells the rules the latest time at which the cluster may have forgotten its leases. If the time differs from the
     * previous call, claims and runs that began at or before that time are discarded; see {@link #leasesLost}.
     */
    public void leasesLostAt(OptionalLong nanos) {
        if (!nanos.equals(leasesLostAt)) {
            leasesLostAt = nanos;
            nanos.ifPresent(lost -> leasesLost(time -> lost - time >= 0));
        }
    }

    /**
     * Discards the claims and runs whose leases the cluster may have forgotten.
     *
     * @param nanos tests whether a lease that existed at a given time may have been forgotten
     */
    public void leasesLost(LongPredicate nanos) {
        agenda.addAll();
        for (ScheduledJob job : jobs.values()) {
            // Discard the claim, because its fencing token may not be unique. A claim that seemed to have failed can
            // still be applied by a later cluster recovery. Another node may have used the same token in the meantime.
            if (job.claim.filter(claim -> nanos.test(claim.sentNanos())).isPresent()) {
                job.claim = Optional.empty();
                job.localRun.ifPresent(LocalRun::lose);
            }
            job.localRun.ifPresent(local -> local.loseIfBegunAt(nanos));
        }
    }

    /**
     * Returns how long a run may continue after its job is removed, before the rules interrupt the run.
     *
     * <p>Returns empty if the rules do not interrupt the run at all. In that case the caller must interrupt the run,
     * and report that to {@link #interruptedByRemoval}.
     */
    public static Optional<Duration> timeAfterRemoval(JobOptions options) {
        return options.stopTimeout().or(() -> options.isRerunIfLost() ? Optional.of(Duration.ZERO) : Optional.empty());
    }

    /** Removes a job from this node. */
    public void withdraw(String name, long nowNanos) {
        agenda.add(name);
        Optional.ofNullable(jobs.get(name))
                .ifPresent(job -> job.withdraw(timeAfterRemoval(job.definition.options()), nowNanos));
    }

    /**
     * Reports that the caller has interrupted a run because its job was removed. Must be called before the run's
     * completion is reported.
     */
    public void interruptedByRemoval(String name) {
        localRun(name).ifPresent(LocalRun::withdraw);
    }

    /**
     * Removes all jobs because this node is stopping. The given stop timeout applies to jobs that do not set their own.
     */
    public void withdrawAll(Duration stopTimeout, long nowNanos) {
        isClosing = true;
        agenda.addAll();
        for (ScheduledJob job : jobs.values()) {
            job.withdraw(job.definition.options().stopTimeout().or(() -> Optional.of(stopTimeout)), nowNanos);
        }
    }

    /** Reports that a run on this node has finished, with a description of its exception if it threw one. */
    public void ended(String name, Optional<String> thrown, Instant now) {
        localRun(name).ifPresent(local -> local.ended(thrown, now));
        agenda.add(name);
    }

    /** Reports that a run was not started, because it was interrupted first or its job had just been removed. */
    public void declined(String name, Instant now) {
        localRun(name).ifPresent(local -> local.declined(now));
        agenda.add(name);
    }

    /** Reports the outcome of a write. */
    public void written(long number, Outcome outcome) {
        writes.written(number, outcome);
    }

    /**
     * Evaluates the jobs on the agenda, and returns the decisions to execute.
     *
     * @param wall the wall-clock time, which determines which runs are due
     */
    public List<JobDecision> decide(JobSnapshot snapshot, long nowNanos, Instant wall) {
        Set<String> due = agenda.take(snapshot, jobs, nowNanos, wall);
        simultaneous = due.size();
        Consumer<String> evaluate = name -> evaluate(snapshot.entry(name), snapshot, nowNanos, wall);
        runWrites.resume(evaluate, nowNanos);
        otherWrites.resume(evaluate, nowNanos);
        due.forEach(evaluate);
        if (snapshot.quorum() && snapshot.complete()) {
            queue.advance(runWrites, evaluate);
        }
        agenda.evaluated();
        deadline = agenda.deadlineNanos(nowNanos, wall);
        boolean hasJobs = !jobs.isEmpty() || !snapshot.entries().isEmpty();
        isWaitingForOthers = !waitingForOthers.isEmpty() || (hasJobs && !snapshot.quorum());
        List<JobDecision> now = List.copyOf(decisions);
        decisions.clear();
        return now;
    }

    /** Returns when {@link #decide} must be called again, even if nothing changes. */
    public long deadlineNanos() {
        return deadline;
    }

    /**
     * Returns true if a job is waiting for a run on another node or for a quorum. The rules must then be evaluated
     * after every change of the available nodes.
     */
    public boolean isWaitingForOthers() {
        return isWaitingForOthers;
    }

    /**
     * Returns true if all jobs have been removed, no run is in progress on this node, and the outcome of every run has
     * been recorded.
     */
    public boolean isDone() {
        return jobs.isEmpty();
    }

    /**
     * Returns the shorter leases that a closing node should set for its unfinished runs. Only runs with an unusually
     * long lease are included. A run has such a lease if this node has chosen a {@linkplain LeaseTiming long lease}, or
     * if it is being debugged.
     */
    public List<ShorterLease> leftBehind() {
        return jobs.values().stream()
                .flatMap(job -> job.localRun.flatMap(run -> run.leftBehind(leadershipTiming.fixed())).stream())
                .toList();
    }

    /**
     * Returns when the last confirmed renewal of a run's lease was sent, if that lease has expired. Called when the run
     * is interrupted.
     */
    public OptionalLong expiredSince(String name, long nowNanos) {
        return localRun(name).map(run -> run.lease.expiredSince(nowNanos)).orElseGet(OptionalLong::empty);
    }

    private Optional<LocalRun> localRun(String name) {
        return Optional.ofNullable(jobs.get(name)).flatMap(job -> job.localRun);
    }

    private void evaluate(JobEntry entry, JobSnapshot snapshot, long nowNanos, Instant wall) {
        String name = entry.name();
        agenda.cancel(name);
        waitingForOthers.remove(name);
        ScheduledJob job = jobs.get(name);
        if (job != null) {
            try {
                decide(job, entry, snapshot, nowNanos, wall);
            } catch (RuntimeException e) { // the schedule or the stored due time may be out of range
                job.notBeforeNanos = Optional.of(nowNanos + BROKEN_RETRY_DELAY.toNanos());
                agenda.addAt(name, job.notBeforeNanos.get());
                decisions.add(new JobDecision.BrokenJob(name, e));
            }
            conflicts.update(job, entry, snapshot);
            if (queue.limit().isPresent()) {
                if (!snapshot.quorum() || !snapshot.complete()) {
                    queue.keepPlace();
                }
                queue.evaluated(name, isClaiming(job, entry, nowNanos), job.localRun);
            }
        } else {
            queue.evaluated(name, false, Optional.empty());
        }
        if (job == null || job.localRun.isEmpty()) {
            abandonedRuns.decide(entry, snapshot, nowNanos).ifPresent(decisions::add);
            if (space == RecordSpace.EXHAUSTED && snapshot.quorum() && !isClosing) {
                entry.run().ifPresent(run -> trim(entry, run, snapshot, nowNanos));
            }
        }
        if (!isClosing) {
            registrations.decide(entry, jobs.get(name), snapshot, nowNanos).ifPresent(decisions::add);
        }
    }

    private void trim(JobEntry entry, ScheduledRun run, JobSnapshot snapshot, long nowNanos) {
        ScheduledRun smaller = space.fit(run);
        if (run.state() != RunState.RUNNING
                && !smaller.equals(run)
                && !trimming.contains(entry.name())
                && otherWrites.admits(entry.name(), snapshot.self())) {
            trimming.add(entry.name());
            long number = otherWrites.add(entry.name(), nowNanos, outcome -> trimming.remove(entry.name()));
            decisions.add(JobDecision.EndRun.correcting(number, entry, smaller));
        }
    }

    private void decide(ScheduledJob job, JobEntry entry, JobSnapshot snapshot, long nowNanos, Instant wall) {
        if (!snapshot.complete()) {
            job.localRun
                    .filter(local -> local.hasBegun() && !local.hasEnded())
                    .ifPresent(local -> keep(job, local, true, nowNanos, wall));
            return;
        }
        entry.run().ifPresent(run -> job.observed(run, wall));
        if (!job.isAnnounced && job.isRegistered && snapshot.quorum() && entry.isReadable()) {
            job.isAnnounced = true;
            decisions.add(new JobDecision.Announce(
                    job.name,
                    job.definition.times().text(),
                    next(job, entry, snapshot, wall).map(NextRun::at)));
        }
        job.localRun = job.localRun.or(() -> entry.run().flatMap(run -> findWon(job, run, entry.lease(), snapshot)));
        if (job.localRun.isPresent()) {
            follow(job, job.localRun.get(), entry, nowNanos, wall);
        } else if (!job.isRegistered) {
            // Forget the removed job, unless its claim is still pending. If that claim succeeds, this node must hand
            // the run over to another node.
            if (job.claim.isEmpty() || !isWriting(job, entry, nowNanos)) {
                jobs.remove(job.name);
            }
        } else if (entry.lease().isEmpty()
                && entry.isReadable()
                && !isWriting(job, entry, nowNanos)
                && !awaitsRunWithoutLease(job, entry, snapshot, nowNanos)) {
            next(job, entry, snapshot, wall).ifPresent(next -> claim(job, entry, next, snapshot, nowNanos, wall));
        }
    }

    private Optional<LocalRun> findWon(
            ScheduledJob job, ScheduledRun run, Optional<RunLease> lease, JobSnapshot snapshot) {
        return lease.filter(
                        each -> each.isOf(run) && run.state() == RunState.RUNNING && isClaimedOnly(job, run, snapshot))
                .flatMap(each -> job.claim.map(
                        claim -> new LocalRun(job, run, each.number(), claim.timing(), claim.sentNanos())));
    }

    /**
     * Returns true if this process has claimed the run but has not started it. A run that was already started is
     * excluded, because each attempt runs at most once.
     */
    private boolean isClaimedOnly(ScheduledJob job, ScheduledRun run, JobSnapshot snapshot) {
        return job.claim.isPresent()
                && run.ended().isEmpty()
                && run.isOf(snapshot.self(), incarnation)
                && job.lastLocalRun.filter(run::isSameAs).isEmpty();
    }

    /**
     * Returns true if the job must wait for a run that is recorded as in progress but has no lease. A run whose lease
     * has expired blocks the job until {@link AbandonedRuns} has recorded the loss. A run of an older AWA version never
     * has a lease, and blocks the job until its node has been unavailable for the duration of a lease.
     */
    private boolean awaitsRunWithoutLease(ScheduledJob job, JobEntry entry, JobSnapshot snapshot, long nowNanos) {
        Optional<ScheduledRun> running = entry.run().filter(run -> run.state() == RunState.RUNNING);
        running.ifPresent(run -> waitingForOthers.add(job.name));
        if (running.isEmpty()
                || running.get().isLeased()
                || snapshot.isOnline(running.get().node())) {
            job.absentSinceNanos = Optional.empty();
            return running.isPresent();
        }
        long since = job.absentSinceNanos.orElse(nowNanos);
        job.absentSinceNanos = Optional.of(since);
        long until = since + timing(job, running.get().due()).timeToLive().toNanos();
        if (nowNanos - until >= 0) {
            return false;
        }
        agenda.addAt(job.name, until);
        return true;
    }

    private RunTiming timing(ScheduledJob job, Instant due) {
        return RunTiming.of(job.definition.options(), job.definition.times(), due, leadershipTiming);
    }

    private RunTiming timingOfClaim(ScheduledJob job, Instant due, JobSnapshot snapshot) {
        LeaseTiming node = isDebugged && snapshot.nodes().size() == 1
                ? leadershipTiming.lengthenedTo(DEBUG_LEASE)
                : leadershipTiming;
        return RunTiming.of(job.definition.options(), job.definition.times(), due, node);
    }

    private void follow(ScheduledJob job, LocalRun local, JobEntry entry, long nowNanos, Instant wall) {
        boolean hasLease =
                entry.lease().filter(each -> each.number() == local.token).isPresent();
        Optional<ScheduledRun> own = entry.run().filter(local.run()::isSameAs);
        // Treat the run as lost if its lease is gone, or if the run record describes another run. A node with an older
        // AWA version may replace the run record even though the lease exists.
        if (!hasLease || (entry.run().isPresent() && own.isEmpty())) {
            local.lose();
        }
        local.updateOutage(hasLease, nowNanos);
        if (local.isInOutage() || (!local.hasEnded() && !local.isVoid())) {
            keep(job, local, hasLease, nowNanos, wall);
            if (hasLease
                    && !local.hasEnded()
                    && own.filter(local::hasBegunLongAfter).isPresent()) {
                correctStart(job, local.run(), entry, nowNanos);
            }
        } else if (local.isVoid() || own.filter(run -> run.ended().isEmpty()).isEmpty()) {
            job.localRun = Optional.empty();
            if (hasLease) {
                decisions.add(new JobDecision.ReleaseRun(0, local.token));
            }
            agenda.addAt(job.name, nowNanos);
        } else if (!isWriting(job, entry, nowNanos)) {
            decisions.add(new JobDecision.EndRun(
                    beginWrite(job, entry.runRevision(), nowNanos),
                    entry,
                    JobEvents.ofEnd(entry, local.run()).within(space),
                    hasLease ? local.token : 0));
        }
    }

    private void correctStart(ScheduledJob job, ScheduledRun run, JobEntry entry, long nowNanos) {
        if (!isWriting(job, entry, nowNanos)) {
            decisions.add(JobDecision.EndRun.correcting(
                    beginWrite(job, entry.runRevision(), nowNanos), entry, space.fit(run)));
        }
    }

    /**
     * Starts or interrupts a run when that is due, and renews its lease. An existing lease is renewed even after an
     * interruption, so that other nodes wait for a task that is slow to stop.
     */
    private void keep(ScheduledJob job, LocalRun local, boolean hasLease, long nowNanos, Instant wall) {
        if (local.hasBegun() || !job.isRegistered || queue.mayBegin()) {
            local.decide(nowNanos, wall).ifPresent(decisions::add);
        }
        if (local.hasBegun()) {
            job.claim = Optional.empty();
            job.lastLocalRun = Optional.of(local.run());
        }
        if (!hasLease) {
            return;
        }
        if (local.lease.isRenewalDue(nowNanos)) {
            RenewedLease.Ticket ticket = local.lease.requestSent(nowNanos);
            long number = writes.add(job.name, outcome -> local.lease.answered(ticket, outcome));
            decisions.add(new JobDecision.RenewRun(number, local.token));
        }
        agenda.addAt(job.name, Math.min(local.lease.deadlineNanos(nowNanos), local.deadlineNanos()));
    }

    private boolean isClaiming(ScheduledJob job, JobEntry entry, long nowNanos) {
        return job.claim
                        .filter(claim -> claim.revision() == entry.runRevision())
                        .isPresent()
                && isWriting(job, entry, nowNanos);
    }

    /** Returns whether a write is pending, or was made so recently that its result may not be visible yet. */
    private boolean isWriting(ScheduledJob job, JobEntry entry, long nowNanos) {
        if (job.writtenOver.filter(over -> over == entry.runRevision()).isPresent()) {
            return true;
        }
        job.notBeforeNanos = job.notBeforeNanos.filter(nanos -> nowNanos - nanos < 0);
        job.notBeforeNanos.ifPresent(nanos -> agenda.addAt(job.name, nanos));
        return job.notBeforeNanos.isPresent();
    }

    private Optional<NextRun> next(ScheduledJob job, JobEntry entry, JobSnapshot snapshot, Instant wall) {
        DueTimes times = job.definition.times();
        boolean catchesUp = job.definition.stored().catchesUp() || queue.contains(job.name);
        // This process may have claimed the first attempt of a run, and then lost the lease before starting the task.
        // The run has then not happened, so do not count its due time as done.
        Instant done = entry.run()
                .filter(run ->
                        isClaimedOnly(job, run, snapshot) && run.attempt().number() == 1)
                .map(run -> run.due().minusMillis(1))
                .orElseGet(() -> entry.doneUntil(times, job.since()));
        NextRun scheduled = NextRun.scheduled(times, catchesUp, snapshot.withSkipped(times, done), wall);
        return entry.next(Optional.of(scheduled), snapshot.skippedUntil(), wall);
    }

    private void claim(
            ScheduledJob job, JobEntry entry, NextRun next, JobSnapshot snapshot, long nowNanos, Instant wall) {
        // Nodes normally take turns to claim a due run: each node first waits for its own ClaimOrder delay. Skip the
        // delay if the due time is in the future. This happens when an operator requests a run with a due time that is
        // ahead of this node's clock. For such a run, next.at() is always the current time, so next.at() plus a delay
        // would never be reached.
        boolean hasTurn = !next.at().isAfter(wall) && !next.due().isAfter(wall);
        job.simultaneous = hasTurn ? Math.max(job.simultaneous, simultaneous) : 0;
        Instant turn = hasTurn ? turnOf(job, entry, next, snapshot, wall) : next.at();
        if (wall.isBefore(turn)) {
            agenda.addAt(job.name, turn);
            if (hasTurn) {
                waitingForOthers.add(job.name);
            }
        } else if (snapshot.quorum()
                && queue.admits(job.name, next.at())
                && runWrites.admits(job.name, turn.toEpochMilli())) {
            RunHistory earlier = snapshot.observedRun(entry)
                    .map(last -> last.history(job.name))
                    .orElse(RunHistory.EMPTY);
            var run = new ScheduledRun(
                    job.definition.times().text(),
                    next.due(),
                    snapshot.self(),
                    snapshot.name(),
                    incarnation,
                    RunState.RUNNING,
                    wall,
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    next.attempt().begun(job.definition.options(), wall),
                    earlier.limitedTo(historySize(snapshot)),
                    entry.run().flatMap(ScheduledRun::failingSince),
                    false);
            RunTiming timing = timingOfClaim(job, next.due(), snapshot);
            job.claimed(entry.runRevision(), nowNanos, timing);
            decisions.add(new JobDecision.ClaimRun(
                    beginWrite(job, entry.runRevision(), nowNanos),
                    entry,
                    space.fit(run),
                    exitProofDigest,
                    timing.timeToLive()));
        }
    }

    private static Instant turnOf(ScheduledJob job, JobEntry entry, NextRun next, JobSnapshot snapshot, Instant wall) {
        DueTimes times = job.definition.times();
        // An avoided node counts its delay from now instead of from the due time, so that it also leaves late runs to
        // others.
        return snapshot.quorum() && ClaimOrder.leavesToOthers(entry, snapshot)
                ? ClaimOrder.lastTurn(times, next, job.claimableSince(entry.runRevision(), next.due(), wall))
                : next.at().plus(ClaimOrder.delay(entry, times, next, snapshot, job.simultaneous));
    }

    /**
     * Returns how many earlier runs a run record keeps. The history is shorter when there are many jobs, so that
     * histories do not crowd out other records.
     */
    private static int historySize(JobSnapshot snapshot) {
        return Math.min(
                RunHistory.MAX_RUNS - 1,
                MAX_EARLIER_RUNS / Math.max(1, snapshot.entries().size()));
    }

    /**
     * Returns a description of the conflict for each job whose schedule differs between online nodes. Each of these
     * nodes runs the job at its own due times.
     */
    public Map<String, String> conflicts() {
        return conflicts.byJob();
    }

    /** Registers a write that replaces this revision of the run record, and returns the write's number. */
    private long beginWrite(ScheduledJob job, long revision, long nowNanos) {
        job.writtenOver = Optional.of(revision);
        job.notBeforeNanos = Optional.of(nowNanos + RETRY_DELAY.toNanos());
        // Only mark the write as answered. The outcome itself is not needed, because the run record shows whether the
        // write was applied, even if the outcome is unknown.
        return runWrites.add(job.name, nowNanos, outcome -> job.writtenOver = Optional.empty());
    }
}
