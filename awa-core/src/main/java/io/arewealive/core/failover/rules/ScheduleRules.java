package io.arewealive.core.failover.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.rules.ClusterSnapshot.StoredRun;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.zip.CRC32;

/**
 * Runs scheduled jobs once in the cluster for each due time.
 *
 * <p>The last run of each job is stored in a record. A node that finds a job due writes that it runs it, on condition that the record has
 * not changed since. One node succeeds, and runs the job only after it has seen its own write. If the node of a run is lost before it
 * reports the end, the outcome is unknown, and the run is not repeated.
 *
 * <p>The same write grants a lease, and no other run is claimed while it exists. The node renews it until the run has ended, and interrupts
 * the run before the store can expire it.
 *
 * <p>Does no I/O: events and the time are the input, decisions the output. Not thread-safe.
 */
public final class ScheduleRules {

    /** How late a run may start if the job does not make up for missed due times. */
    static final Duration MAX_DELAY = Duration.ofMinutes(1);

    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration BROKEN_RETRY_DELAY = Duration.ofMinutes(1);
    private static final Duration MAX_WAIT = Duration.ofDays(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final long TURN_MILLIS = 40;
    private static final int MAX_TURNS = 10;

    private final long incarnation;
    private final Map<String, ScheduledJob> jobs = new TreeMap<>();
    private final String exitProofDigest;
    private final AbandonedRuns abandonedRuns;
    private final Map<Long, Consumer<Outcome>> pendingWrites = new HashMap<>();
    private final List<Decision> decisions = new ArrayList<>();
    private long lastNumber;
    private long deadline = Long.MAX_VALUE;
    private boolean isWaitingForOthers;
    private Instant skippedUntil = Instant.MIN;

    private LeaseTiming leadershipTiming;

    /**
     * Creates the rules for one start of a node.
     *
     * @param start the incarnation of this node
     * @param exitProofDigest the digest of the secret that proves the end of this process; empty if no guard watches it
     * @param timing that of leaderships; no run has a shorter lease
     */
    public ScheduleRules(long start, String exitProofDigest, LeaseTiming timing) {
        this.incarnation = start;
        this.exitProofDigest = exitProofDigest;
        this.abandonedRuns = new AbandonedRuns(start);
        this.leadershipTiming = timing;
    }

    /** Changes the shortest lease of future runs. */
    public void setTiming(LeaseTiming timing) {
        leadershipTiming = timing;
    }

    /**
     * Registers a job on this node.
     *
     * @param schedule the schedule as text, for operators
     * @param makesUp whether a missed due time is made up for later
     * @param now the wall-clock time. If the job has never run, earlier due times do not count as missed
     */
    public void enter(String name, String schedule, DueTimes due, boolean makesUp, JobOptions options, Instant now) {
        var definition = new ScheduledJob.Definition(schedule, due, makesUp, options, now);
        ScheduledJob job = jobs.computeIfAbsent(name, unused -> new ScheduledJob(name, definition));
        job.definition = definition;
        job.isRegistered = true;
        job.notBeforeNanos = Optional.empty();
    }

    /** Reports that the process with this exit proof has ended, so that the leases of its runs can be released. */
    public void processEnded(String endedProofDigest) {
        if (!endedProofDigest.isEmpty()) {
            abandonedRuns.processEnded(endedProofDigest);
        }
    }

    /** Reports for which times the cluster may have forgotten the leases that existed then. */
    public void leasesLost(LongPredicate nanos) {
        jobs.values().forEach(job -> job.localRun.ifPresent(local -> local.loseIfBegunAt(nanos)));
    }

    /** Treats all due times up to this one as done, because the records of their runs may have been lost. */
    public void skipUntil(Instant time) {
        skippedUntil = time;
    }

    /** Removes a job from this node. */
    public void withdraw(String name) {
        ScheduledJob job = jobs.get(name);
        if (job != null) {
            job.isRegistered = false;
        }
    }

    /** Removes all jobs from this node. */
    public void withdrawAll() {
        jobs.values().forEach(job -> job.isRegistered = false);
    }

    /** Reports that a run on this node has ended. */
    public void ended(String name, RunState how, Optional<String> why, Instant now) {
        ScheduledJob job = jobs.get(name);
        if (job != null) {
            job.localRun.ifPresent(local -> local.ended(how, why, now));
        }
    }

    /** Reports the outcome of a write. */
    public void written(long number, Outcome outcome) {
        Optional.ofNullable(pendingWrites.remove(number)).ifPresent(handler -> handler.accept(outcome));
    }

    /**
     * Returns what to do now.
     *
     * @param leases the leases of the runs in progress, by the name of the job
     * @param wall the wall-clock time, which determines what is due
     */
    public List<Decision> decide(ClusterSnapshot snapshot, Map<String, RunLease> leases, long nowNanos, Instant wall) {
        deadline = Long.MAX_VALUE;
        isWaitingForOthers = false;
        for (ScheduledJob job : List.copyOf(jobs.values())) {
            try {
                decide(job, snapshot, Optional.ofNullable(leases.get(job.name)), nowNanos, wall);
            } catch (RuntimeException e) { // the schedule or the stored due time may be beyond the calendar
                job.notBeforeNanos = Optional.of(nowNanos + BROKEN_RETRY_DELAY.toNanos());
                job.notBeforeNanos.ifPresent(this::wakeAt);
                decisions.add(new Decision.BrokenJob(job.name, e));
            }
        }
        decisions.addAll(abandonedRuns.decide(snapshot, leases, this::hasLocalRun, nowNanos));
        wakeAt(abandonedRuns.deadlineNanos());
        List<Decision> now = List.copyOf(decisions);
        decisions.clear();
        return now;
    }

    /** Returns when {@link #decide} must be called again, even if nothing changes. */
    public long deadlineNanos() {
        return deadline;
    }

    /** Returns whether a job waits for a run on another node or for a quorum. Then every change of the available nodes matters. */
    public boolean isWaitingForOthers() {
        return isWaitingForOthers;
    }

    /** Returns whether all jobs are removed, nothing runs on this node, and the end of every run has been recorded. */
    public boolean isDone() {
        return jobs.values().stream().allMatch(job -> !job.isRegistered && job.localRun.isEmpty());
    }

    private boolean hasLocalRun(String name) {
        return Optional.ofNullable(jobs.get(name)).flatMap(job -> job.localRun).isPresent();
    }

    private void decide(
            ScheduledJob job, ClusterSnapshot snapshot, Optional<RunLease> lease, long nowNanos, Instant wall) {
        if (!snapshot.complete()) {
            job.localRun
                    .filter(local -> local.hasBegun() && !local.hasEnded())
                    .ifPresent(local -> keep(job, local, true, nowNanos));
            return;
        }
        Optional<StoredRun> kept = Optional.ofNullable(snapshot.runs().get(job.name));
        job.localRun = job.localRun.or(() -> kept.flatMap(each -> findWon(job, each.run(), lease, snapshot)));
        if (job.localRun.isPresent()) {
            follow(job, job.localRun.get(), kept, lease, nowNanos);
        } else if (!job.isRegistered) {
            jobs.remove(job.name);
        } else if (lease.isEmpty()
                && !snapshot.unreadable().contains(job.name)
                && !isWriting(job, kept, nowNanos)
                && !awaitsRunWithoutLease(job, kept, snapshot, nowNanos)) {
            claim(job, kept, snapshot, nowNanos, wall);
        }
    }

    private Optional<LocalRun> findWon(
            ScheduledJob job, ScheduledRun run, Optional<RunLease> lease, ClusterSnapshot snapshot) {
        return lease.filter(
                        each -> each.isOf(run) && run.state() == RunState.RUNNING && isClaimedOnly(job, run, snapshot))
                .flatMap(each -> job.claim.map(
                        claim -> new LocalRun(job.name, run, each.number(), claim.timing(), claim.sentNanos())));
    }

    /** Returns whether this process has recorded this run as its own and has not started it. Each due time runs at most once. */
    private boolean isClaimedOnly(ScheduledJob job, ScheduledRun run, ClusterSnapshot snapshot) {
        return job.claim.isPresent()
                && run.ended().isEmpty()
                && run.isOf(snapshot.self(), incarnation)
                && !run.due().equals(job.lastLocalDue);
    }

    /** A run of an earlier version counts as in progress until its node has been away for as long as a lease would last. */
    private boolean awaitsRunWithoutLease(
            ScheduledJob job, Optional<StoredRun> kept, ClusterSnapshot snapshot, long nowNanos) {
        Optional<ScheduledRun> running =
                kept.map(StoredRun::run).filter(run -> run.state() == RunState.RUNNING && !run.isLeased());
        isWaitingForOthers |= running.isPresent();
        if (running.isEmpty() || isOnline(running.get(), snapshot)) {
            job.absentSinceNanos = Optional.empty();
            return running.isPresent();
        }
        long since = job.absentSinceNanos.orElse(nowNanos);
        job.absentSinceNanos = Optional.of(since);
        long until = since + timing(job, running.get().due()).timeToLive().toNanos();
        if (nowNanos - until >= 0) {
            return false;
        }
        wakeAt(until);
        return true;
    }

    private static boolean isOnline(ScheduledRun run, ClusterSnapshot snapshot) {
        return Optional.ofNullable(snapshot.nodes().get(run.node()))
                .filter(ObservedNode::online)
                .isPresent();
    }

    private RunTiming timing(ScheduledJob job, Instant due) {
        return RunTiming.of(job.definition.options(), job.definition.times(), due, leadershipTiming.lease());
    }

    private void follow(
            ScheduledJob job, LocalRun local, Optional<StoredRun> kept, Optional<RunLease> lease, long nowNanos) {
        boolean hasLease = lease.filter(each -> each.number() == local.token).isPresent();
        Optional<StoredRun> own = kept.filter(each -> each.run().isSameAs(local.run()));
        // An earlier version replaces the record of a run despite its lease.
        if (!hasLease || (kept.isPresent() && own.isEmpty())) {
            local.lose();
        }
        if (!local.hasEnded() && !local.isVoid()) {
            keep(job, local, hasLease, nowNanos);
        } else if (local.isVoid()
                || own.filter(each -> each.run().ended().isEmpty()).isEmpty()) {
            job.localRun = Optional.empty();
            if (hasLease) {
                decisions.add(new Decision.ReleaseRun(0, WRITE_TIMEOUT, local.token));
            }
            wakeAt(nowNanos);
        } else if (!isWriting(job, kept, nowNanos)) {
            long revision = own.orElseThrow().revision();
            decisions.add(new Decision.EndRun(
                    beginWrite(job, revision, nowNanos),
                    WRITE_TIMEOUT,
                    job.name,
                    local.run(),
                    revision,
                    hasLease ? local.token : 0));
        }
    }

    /** A lease that still exists is renewed after an interruption, too, so that other nodes wait for a task that is slow to stop. */
    private void keep(ScheduledJob job, LocalRun local, boolean hasLease, long nowNanos) {
        local.decide(nowNanos).ifPresent(decisions::add);
        if (local.hasBegun()) {
            job.claim = Optional.empty();
            job.lastLocalDue = local.run().due();
        }
        if (!hasLease) {
            return;
        }
        if (local.lease.takeRenewal(nowNanos)) {
            pendingWrites.put(++lastNumber, outcome -> {
                if (outcome.isDone()) {
                    local.lease.renewed(nowNanos);
                }
            });
            decisions.add(new Decision.RenewRun(lastNumber, WRITE_TIMEOUT, local.token));
        }
        wakeAt(local.lease.deadlineNanos(nowNanos));
    }

    /** Returns whether a write is pending, or was made so recently that its result may not be visible yet. */
    private boolean isWriting(ScheduledJob job, Optional<StoredRun> kept, long nowNanos) {
        long revision = kept.map(StoredRun::revision).orElse(0L);
        if (job.writtenOver.filter(over -> over == revision).isPresent()) {
            return true;
        }
        job.notBeforeNanos = job.notBeforeNanos.filter(nanos -> nowNanos - nanos < 0);
        job.notBeforeNanos.ifPresent(this::wakeAt);
        return job.notBeforeNanos.isPresent();
    }

    private void claim(
            ScheduledJob job, Optional<StoredRun> kept, ClusterSnapshot snapshot, long nowNanos, Instant wall) {
        // A run that lost its lease before it began is still due.
        Instant recorded = kept.map(StoredRun::run)
                .map(run -> job.lastDue(run).minusMillis(isClaimedOnly(job, run, snapshot) ? 1 : 0))
                .orElse(job.definition.since());
        Instant last = recorded.isAfter(skippedUntil) ? recorded : skippedUntil;
        Optional<Instant> next = job.definition.times().after(last);
        if (next.isEmpty()) {
            return;
        }
        if (next.get().isAfter(wall)) {
            wakeAt(next.get(), wall, nowNanos);
            return;
        }
        Instant due = job.definition
                .times()
                .upTo(wall)
                .filter(latest -> latest.isAfter(last))
                .orElse(next.get());
        if (!job.definition.makesUp() && Duration.between(due, wall).compareTo(MAX_DELAY) > 0) {
            job.definition.times().after(wall).ifPresent(later -> wakeAt(later, wall, nowNanos));
            return;
        }
        Instant turn = due.plusMillis(TURN_MILLIS * turn(job, due, snapshot));
        if (wall.isBefore(turn)) {
            wakeAt(turn, wall, nowNanos);
        } else if (snapshot.quorum()) {
            var run = new ScheduledRun(
                    job.definition.schedule(),
                    due,
                    snapshot.self(),
                    snapshot.name(),
                    incarnation,
                    RunState.RUNNING,
                    wall,
                    Optional.empty(),
                    Optional.empty(),
                    true);
            long revision = kept.map(StoredRun::revision).orElse(0L);
            RunTiming timing = timing(job, due);
            job.claimed(revision, nowNanos, timing);
            decisions.add(new Decision.ClaimRun(
                    beginWrite(job, revision, nowNanos),
                    WRITE_TIMEOUT,
                    job.name,
                    run,
                    revision,
                    exitProofDigest,
                    timing.timeToLive()));
        } else {
            isWaitingForOthers = true;
        }
    }

    /**
     * Returns the jobs for which available nodes have different schedules, with a description. Each of these nodes runs the job at its own
     * due times.
     */
    public Map<String, String> conflicts(ClusterSnapshot snapshot) {
        Map<String, String> conflicts = new TreeMap<>();
        for (ScheduledJob job : jobs.values()) {
            Optional.ofNullable(snapshot.runs().get(job.name))
                    .map(StoredRun::run)
                    .filter(run -> job.isRegistered && !run.schedule().equals(job.definition.schedule()))
                    .filter(run ->
                            !run.node().equals(snapshot.self()) && run.due().isAfter(job.definition.since()))
                    .filter(run -> isOnline(run, snapshot))
                    .ifPresent(run -> conflicts.put(
                            job.name,
                            run.name() + " uses \"" + run.schedule() + "\", " + snapshot.name() + " uses \""
                                    + job.definition.schedule() + "\""));
        }
        return conflicts;
    }

    /**
     * Returns a position that differs between nodes and runs. It determines a short delay, so that usually one node writes at a time, and
     * not always the same one.
     */
    private static int turn(ScheduledJob job, Instant due, ClusterSnapshot snapshot) {
        long mine = rank(job, due, snapshot.self().toString());
        return (int) Math.min(
                MAX_TURNS,
                snapshot.nodes().entrySet().stream()
                        .filter(each ->
                                each.getValue().online() && !each.getKey().equals(snapshot.self()))
                        .filter(each -> rank(job, due, each.getKey().toString()) < mine)
                        .count());
    }

    private static long rank(ScheduledJob job, Instant due, String node) {
        var hash = new CRC32();
        hash.update((job.name + due + node).getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }

    /** Returns the number of a new write that replaces this revision. */
    private long beginWrite(ScheduledJob job, long revision, long nowNanos) {
        job.writtenOver = Optional.of(revision);
        job.notBeforeNanos = Optional.of(nowNanos + RETRY_DELAY.toNanos());
        // Successful or unknown, the record decides.
        pendingWrites.put(++lastNumber, outcome -> job.writtenOver = Optional.empty());
        return lastNumber;
    }

    private void wakeAt(Instant time, Instant wall, long nowNanos) {
        wakeAt(nowNanos + (time.isAfter(wall.plus(MAX_WAIT)) ? MAX_WAIT : Duration.between(wall, time)).toNanos());
    }

    private void wakeAt(long nanos) {
        deadline = Math.min(deadline, nanos);
    }
}
