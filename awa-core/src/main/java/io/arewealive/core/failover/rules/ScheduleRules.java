package io.arewealive.core.failover.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.rules.ClusterSnapshot.StoredRun;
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
import java.util.zip.CRC32;

/**
 * Runs scheduled jobs once in the cluster for each due time.
 *
 * <p>The last run of each job is stored in a record. A node that finds a job due writes that it runs it, on condition that the record has
 * not changed since. One node succeeds, and runs the job only after it has seen its own write. If the node of a run is lost before it
 * reports the end, the outcome is unknown, and the run is not repeated. The next run waits until the last one has ended.
 *
 * <p>Does no I/O: events and the time are the input, decisions the output. Not thread-safe.
 */
public final class ScheduleRules {

    /** How late a run may start if the job does not make up for missed due times. */
    static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final long TURN_MILLIS = 40;
    private static final int MAX_TURNS = 10;

    private final long incarnation;
    private final Map<String, Job> jobs = new TreeMap<>();
    private final Map<Long, Job> pendingWrites = new HashMap<>();
    private final List<Decision> decisions = new ArrayList<>();
    private long lastNumber;
    private long deadline = Long.MAX_VALUE;
    private boolean isWaitingForOthers;
    private Instant skippedUntil = Instant.MIN;

    private static final class Job {
        private final String name;
        private final String schedule;
        private final DueTimes due;
        private final boolean makesUp;
        private final Instant since;
        private boolean isRegistered = true;
        /** The revision that this node's last write replaces, until its outcome or a newer revision is known. */
        private Optional<Long> writtenOver = Optional.empty();

        private Optional<Long> notBeforeNanos = Optional.empty();
        /** The run in progress on this node, or whose end has not been recorded yet. */
        private Optional<ScheduledRun> localRun = Optional.empty();

        private Instant lastLocalDue = Instant.MIN;

        private Job(String name, String schedule, DueTimes due, boolean makesUp, Instant since) {
            this.name = name;
            this.schedule = schedule;
            this.due = due;
            this.makesUp = makesUp;
            this.since = since;
        }
    }

    /** @param start the incarnation of this node */
    public ScheduleRules(long start) {
        this.incarnation = start;
    }

    /**
     * Registers a job on this node.
     *
     * @param schedule the schedule as text, for operators
     * @param makesUp whether a missed due time is made up for later
     * @param now the wall-clock time. If the job has never run, earlier due times do not count as missed
     */
    public void enter(String name, String schedule, DueTimes due, boolean makesUp, Instant now) {
        var job = new Job(name, schedule, due, makesUp, now);
        Job before = jobs.put(name, job);
        if (before != null) {
            job.localRun = before.localRun;
            job.lastLocalDue = before.lastLocalDue;
        }
    }

    /** Treats all due times up to this one as done, because the records of their runs may have been lost. */
    public void skipUntil(Instant time) {
        skippedUntil = time;
    }

    /** Removes a job from this node. */
    public void withdraw(String name) {
        Job job = jobs.get(name);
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
        Job job = jobs.get(name);
        if (job != null) {
            job.localRun = job.localRun.map(run -> run.endedAs(how, now, why));
        }
    }

    /** Reports the outcome of a write. */
    public void written(long number, Outcome outcome) {
        Job job = pendingWrites.remove(number);
        if (job != null) {
            job.writtenOver = Optional.empty(); // successful or unknown, the record decides
        }
    }

    /**
     * Returns what to do now.
     *
     * @param wall the wall-clock time, which determines what is due
     */
    public List<Decision> decide(ClusterSnapshot snapshot, long nowNanos, Instant wall) {
        deadline = Long.MAX_VALUE;
        isWaitingForOthers = false;
        if (snapshot.complete()) {
            for (Job job : List.copyOf(jobs.values())) {
                if (!snapshot.unreadable().contains(job.name)) {
                    decide(job, snapshot, nowNanos, wall);
                }
            }
        }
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

    private void decide(Job job, ClusterSnapshot snapshot, long nowNanos, Instant wall) {
        Optional<StoredRun> kept = Optional.ofNullable(snapshot.runs().get(job.name));
        if (job.localRun.isPresent()) {
            finish(job, kept, nowNanos);
        } else if (kept.filter(each -> isToRunHere(job, each.run(), snapshot)).isPresent()) {
            ScheduledRun run = kept.orElseThrow().run();
            job.localRun = Optional.of(run);
            job.lastLocalDue = run.due();
            decisions.add(new Decision.Begin(job.name, run.due()));
        } else if (!job.isRegistered) {
            jobs.remove(job.name);
        } else if (isWriting(job, kept, nowNanos)) {
            return;
        } else if (kept.filter(each -> isRunning(each.run(), snapshot)).isPresent()) {
            isWaitingForOthers = true;
        } else {
            claim(job, kept, snapshot, nowNanos, wall);
        }
    }

    /** Returns whether this process has recorded this run as its own and has not started it yet. Each due time runs at most once. */
    private boolean isToRunHere(Job job, ScheduledRun run, ClusterSnapshot snapshot) {
        return run.state() == RunState.RUNNING
                && run.isOf(snapshot.self(), incarnation)
                && !run.due().equals(job.lastLocalDue);
    }

    private boolean isRunning(ScheduledRun run, ClusterSnapshot snapshot) {
        return run.state() == RunState.RUNNING
                && !run.node().equals(snapshot.self())
                && Optional.ofNullable(snapshot.nodes().get(run.node()))
                        .filter(ObservedNode::online)
                        .isPresent();
    }

    /**
     * Returns whether an earlier start of this node was killed during this run. Other nodes show the outcome as unknown while this node is
     * away.
     */
    private boolean isOfFormerStart(ScheduledRun run, ClusterSnapshot snapshot) {
        return run.state() == RunState.RUNNING && run.node().equals(snapshot.self()) && run.start() != incarnation;
    }

    private void finish(Job job, Optional<StoredRun> kept, long nowNanos) {
        ScheduledRun run = job.localRun.orElseThrow();
        if (run.state() == RunState.RUNNING) {
            return; // still running
        }
        boolean stands = kept.filter(each -> each.run().due().equals(run.due())
                        && each.run().isOf(run.node(), run.start())
                        && each.run().state() == RunState.RUNNING)
                .isPresent();
        if (!stands) {
            job.localRun = Optional.empty(); // its end is recorded, or another run has replaced it
            wakeAt(nowNanos);
        } else if (!isWriting(job, kept, nowNanos)) {
            write(job, run, kept.orElseThrow().revision(), nowNanos);
        }
    }

    /** Returns whether a write is pending, or was made so recently that its result may not be visible yet. */
    private boolean isWriting(Job job, Optional<StoredRun> kept, long nowNanos) {
        long revision = kept.map(StoredRun::revision).orElse(0L);
        if (job.writtenOver.filter(over -> over == revision).isPresent()) {
            return true;
        }
        job.notBeforeNanos = job.notBeforeNanos.filter(nanos -> nowNanos - nanos < 0);
        job.notBeforeNanos.ifPresent(this::wakeAt);
        return job.notBeforeNanos.isPresent();
    }

    private void claim(Job job, Optional<StoredRun> kept, ClusterSnapshot snapshot, long nowNanos, Instant wall) {
        Instant recorded = kept.map(each -> lastDue(job, each.run())).orElse(job.since);
        Instant last = recorded.isAfter(skippedUntil) ? recorded : skippedUntil;
        Optional<Instant> next = job.due.after(last);
        if (next.isEmpty()) {
            return;
        }
        if (next.get().isAfter(wall)) {
            kept.filter(each -> isOfFormerStart(each.run(), snapshot))
                    .ifPresent(each -> write(job, each.run().lost(), each.revision(), nowNanos));
            wakeAt(nowNanos + Duration.between(wall, next.get()).toNanos());
            return;
        }
        Instant due = job.due.upTo(wall).filter(latest -> latest.isAfter(last)).orElse(next.get());
        if (!job.makesUp && Duration.between(due, wall).compareTo(MAX_DELAY) > 0) {
            job.due
                    .after(wall)
                    .ifPresent(later ->
                            wakeAt(nowNanos + Duration.between(wall, later).toNanos()));
            return;
        }
        Instant turn = due.plusMillis(TURN_MILLIS * turn(job, due, snapshot));
        if (wall.isBefore(turn)) {
            wakeAt(nowNanos + Duration.between(wall, turn).toNanos());
        } else if (snapshot.quorum()) {
            var run = new ScheduledRun(
                    job.schedule,
                    due,
                    snapshot.self(),
                    snapshot.name(),
                    incarnation,
                    RunState.RUNNING,
                    wall,
                    Optional.empty(),
                    Optional.empty());
            write(job, run, kept.map(StoredRun::revision).orElse(0L), nowNanos);
        } else {
            isWaitingForOthers = true;
        }
    }

    /**
     * Returns the last due time. After a change of the schedule, due times before the change do not count as missed: the job ran by the
     * former schedule.
     */
    private static Instant lastDue(Job job, ScheduledRun run) {
        return run.schedule().equals(job.schedule) || run.due().isAfter(job.since) ? run.due() : job.since;
    }

    /**
     * Returns the jobs for which available nodes have different schedules, with a description. Each of these nodes runs the job at its own
     * due times.
     */
    public Map<String, String> conflicts(ClusterSnapshot snapshot) {
        Map<String, String> conflicts = new TreeMap<>();
        for (Job job : jobs.values()) {
            Optional.ofNullable(snapshot.runs().get(job.name))
                    .map(StoredRun::run)
                    .filter(run -> job.isRegistered && !run.schedule().equals(job.schedule))
                    .filter(run ->
                            !run.node().equals(snapshot.self()) && run.due().isAfter(job.since))
                    .filter(run -> Optional.ofNullable(snapshot.nodes().get(run.node()))
                            .filter(ObservedNode::online)
                            .isPresent())
                    .ifPresent(run -> conflicts.put(
                            job.name,
                            run.name() + " uses \"" + run.schedule() + "\", " + snapshot.name() + " uses \""
                                    + job.schedule + "\""));
        }
        return conflicts;
    }

    /**
     * Returns a position that differs between nodes and runs. It determines a short delay, so that usually one node writes at a time, and
     * not always the same one.
     */
    private static int turn(Job job, Instant due, ClusterSnapshot snapshot) {
        long mine = rank(job, due, snapshot.self().toString());
        return (int) Math.min(
                MAX_TURNS,
                snapshot.nodes().entrySet().stream()
                        .filter(each ->
                                each.getValue().online() && !each.getKey().equals(snapshot.self()))
                        .filter(each -> rank(job, due, each.getKey().toString()) < mine)
                        .count());
    }

    private static long rank(Job job, Instant due, String node) {
        var hash = new CRC32();
        hash.update((job.name + due + node).getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }

    private void write(Job job, ScheduledRun run, long revision, long nowNanos) {
        job.writtenOver = Optional.of(revision);
        job.notBeforeNanos = Optional.of(nowNanos + RETRY_DELAY.toNanos());
        pendingWrites.put(++lastNumber, job);
        decisions.add(new Decision.Keep(lastNumber, WRITE_TIMEOUT, job.name, run, revision));
    }

    private void wakeAt(long nanos) {
        deadline = Math.min(deadline, nanos);
    }
}
