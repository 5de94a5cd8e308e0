package io.arewealive.core.failover.jobs;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.JobCalls;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executes the decisions of the {@link ScheduleRules}, which are used only on the rules thread. Thread-safe unless
 * stated otherwise.
 */
public final class JobController {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /**
     * A warning is logged above this number of concurrent runs, which is the default size of common connection pools.
     */
    private static final int MANY_RUNS = 10;

    private final Threads threads;
    private final ScheduleRules rules;
    private final Executor rulesThread;
    private final BiConsumer<Command, Consumer<Outcome>> store;
    private final Supplier<Instant> clusterTime;
    private final LeaseLosses.Listener losses;
    private final JobThreads runs;
    private final JobWrites writes;
    private volatile Map<String, String> conflicts = Map.of();
    private volatile boolean isClosing;
    private boolean hasCheckedForDebugger; // guarded by this
    private boolean isUnused = true;
    private boolean warnsOfManyRuns = true;

    /**
     * Creates a controller.
     *
     * @param rulesThread runs a task on the rules thread, and calls {@link #evaluate} afterwards
     * @param store submits a command, and reports its outcome on any thread
     */
    public JobController(
            Threads threads,
            ScheduleRules rules,
            Executor rulesThread,
            BiConsumer<Command, Consumer<Outcome>> store,
            Supplier<Instant> clusterTime,
            LeaseLosses.Listener losses) {
        this.losses = losses;
        this.threads = threads;
        this.rules = rules;
        this.rulesThread = rulesThread;
        this.store = store;
        this.clusterTime = clusterTime;
        this.writes = new JobWrites(this::submit, (outcome, number) -> rules.written(number, outcome));
        this.runs = new JobThreads(
                threads,
                (name, thrown) -> rulesThread.execute(() -> {
                    writes.ended(name);
                    rules.ended(name, thrown, clusterTime.get());
                }),
                name -> rulesThread.execute(() -> rules.declined(name, clusterTime.get())));
    }

    /** Limits the number of concurrent runs on this node. Must be called before the first job is registered. */
    public void limitRuns(int count) {
        rulesThread.execute(() -> {
            rules.limitRuns(count);
            warnsOfManyRuns = false;
        });
    }

    /** Registers a job on this node. */
    public synchronized Registration register(String name, Schedule schedule, JobOptions options, JobTask work) {
        DueTimes times = DueTimes.of(schedule, options);
        var task = new JobThreads.Task(JobCalls.of(name, options, work), options);
        runs.put(name, task);
        if (!hasCheckedForDebugger) {
            hasCheckedForDebugger = true;
            rulesThread.execute(this::checkForDebugger);
        }
        rulesThread.execute(() -> rules.enter(name, times, schedule.catchesUp(), options, clusterTime.get()));
        return () -> unregister(name, task, options);
    }

    /**
     * Lengthens the default job lease if the JVM was launched for debugging. Runs on the rules thread when the first
     * job is registered, so that loading the management classes does not delay startup.
     */
    private void checkForDebugger() {
        if (DebugAgent.isLaunchedForDebugging(
                ManagementFactory.getRuntimeMXBean().getInputArguments())) {
            rules.allowForBreakpoints();
            LOG.info(
                    "node={} this JVM was launched for debugging: while the node is alone in its cluster, the default job lease is {} minutes,"
                            + " so that a breakpoint does not interrupt a run (see local-development.md)",
                    threads.node(),
                    ScheduleRules.DEBUG_LEASE.toMinutes());
        }
    }

    private synchronized void unregister(String name, JobThreads.Task task, JobOptions options) {
        if (runs.remove(name, task) || isClosing) {
            rulesThread.execute(() -> rules.withdraw(name, threads.nowNanos()));
            if (ScheduleRules.timeAfterRemoval(options).isEmpty()) {
                runs.interrupt(name, () -> rulesThread.execute(() -> rules.interruptedByRemoval(name)));
            }
        }
    }

    /**
     * Returns true if the records reflect this node's latest registration or removal of a job, so that an operation on
     * the job need not wait. If this node has the job, the records must list at least one node for the job. If this
     * node does not have the job, the job record must not list this node.
     *
     * <p>Also returns true in three other cases:
     *
     * <ul>
     *   <li>This node is closing.
     *   <li>The job's records are unreadable.
     *   <li>A run of the job holds a lease, and the records list at least one node for the job.
     * </ul>
     */
    public boolean isRecorded(String name, RecordSnapshot records, ClusterStatus status) {
        JobSnapshot snapshot = JobEntries.snapshot(records, status, status.quorum());
        JobEntry entry = snapshot.entry(name);
        if (isClosing
                || !entry.isReadable()
                || (entry.lease().isPresent() && !snapshot.nodesOf(entry).isEmpty())) {
            return true;
        }
        return runs.hasTask(name)
                ? !snapshot.nodesOf(entry).isEmpty()
                : !entry.jobOrDefault().nodes().contains(snapshot.self());
    }

    /** Returns whether this node has any job. */
    public boolean hasJobs() {
        return runs.hasTasks();
    }

    /** Returns a description of the conflict for each job whose schedule differs between nodes, keyed by job name. */
    public Map<String, String> conflicts() {
        return conflicts;
    }

    /** Evaluates the rules and executes their decisions. Called on the rules thread. */
    public void evaluate(RecordSnapshot records, NodeSnapshot node, LeaseTiming timing) {
        boolean wasUnused = isUnused;
        isUnused = rules.isDone() && !JobRecords.existIn(records);
        if (wasUnused && isUnused && deadlineNanos() == Long.MAX_VALUE) {
            return;
        }
        JobSnapshot snapshot = JobEntries.snapshot(
                records, node.status(), node.joined() && node.status().quorum());
        rules.setTiming(timing);
        rules.setRecordBytes(node.keys().view().totals().ownBytes());
        rules.leasesLostAt(node.keys().freshness().leasesLostAtNanos());
        List<JobDecision> decisions = rules.decide(snapshot, threads.nowNanos(), clusterTime.get());
        for (JobDecision decision : decisions) {
            threads.reportingFailures("a step of a job", () -> execute(decision))
                    .run();
        }
        writes.flush(threads.nowNanos());
        conflicts = rules.conflicts();
    }

    /** Returns when {@link #evaluate} must be called again, even if nothing changes. Called on the rules thread. */
    public long deadlineNanos() {
        return Math.min(rules.deadlineNanos(), writes.deadlineNanos());
    }

    /**
     * Submits a command, and reports an unknown outcome if the submission throws. The rules need an outcome for every
     * write, because they limit the number of pending writes.
     */
    private void submit(Command command, Consumer<Outcome> written) {
        Consumer<Outcome> then = outcome -> rulesThread.execute(() -> written.accept(outcome));
        try {
            store.accept(command, then);
        } catch (RuntimeException | Error e) {
            then.accept(unknown(e));
            threads.failed("a write of a job", e);
        }
    }

    private void execute(JobDecision decision) {
        if (decision instanceof JobDecision.Write write) {
            add(write);
        } else if (decision instanceof JobDecision.Begin begin) {
            writes.begun(begin.name(), threads.nowNanos());
            runs.begin(begin.name(), begin);
            warnOnceOfManyRuns();
        } else if (decision instanceof JobDecision.Interrupt interrupt) {
            runs.interrupt(interrupt.name());
            rules.expiredSince(interrupt.name(), threads.nowNanos())
                    .ifPresent(nanos -> losses.expired(interrupt.name(), nanos));
            LOG.warn(
                    "node={} the run of {}: {}",
                    threads.node(),
                    interrupt.name(),
                    interrupt.cause().text());
        } else if (decision instanceof JobDecision.Announce job) {
            String next = job.next()
                    .map(time -> time.isAfter(clusterTime.get())
                            ? "runs next at " + time
                            : "has been due since " + time + ", and runs as soon as possible")
                    .orElse("is paused");
            LOG.info("node={} job {} ({}) {}", threads.node(), job.name(), job.schedule(), next);
        } else if (decision instanceof JobDecision.BrokenJob broken) {
            threads.failed("the search for the next due time of the job " + broken.name(), broken.cause());
        }
    }

    private void add(JobDecision.Write write) {
        try {
            writes.add(write, threads.nowNanos());
        } catch (RuntimeException | Error e) { // the record cannot be encoded
            rulesThread.execute(() -> rules.written(write.number(), unknown(e)));
            throw e;
        }
    }

    private static Outcome unknown(Throwable cause) {
        return new Outcome.Unknown(CommandId.madeAt(0), cause.toString());
    }

    private void warnOnceOfManyRuns() {
        if (warnsOfManyRuns && runs.count() > MANY_RUNS) {
            warnsOfManyRuns = false;
            LOG.warn(
                    "node={} runs more than {} jobs at the same time; if they share a connection pool or another limited resource,"
                            + " set awa.jobs.max-running, so that additional jobs wait",
                    threads.node(),
                    MANY_RUNS);
        }
    }

    /**
     * Stops starting runs, and waits for each run in progress for up to its stop timeout.
     *
     * @param stopTimeout the stop timeout of jobs that do not set their own
     * @param timeout how long to wait for interrupted runs to finish, counted from this call
     */
    public void finish(Duration stopTimeout, Duration timeout) {
        long untilNanos = threads.nowNanos() + TimeUnit.NANOSECONDS.convert(timeout);
        withdrawAll(stopTimeout);
        try {
            runs.awaitRuns(stopTimeout);
            runs.awaitCleanup(untilNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops starting runs, and interrupts the runs in progress. */
    public void abort() {
        withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT);
        runs.interruptAll();
    }

    /** Returns the names of the jobs whose runs were interrupted but are still running. */
    public List<String> unfinished() {
        return runs.unfinished();
    }

    private synchronized void withdrawAll(Duration stopTimeout) {
        isClosing = true;
        runs.removeAll();
        rulesThread.execute(() -> rules.withdrawAll(stopTimeout, threads.nowNanos()));
    }
}
