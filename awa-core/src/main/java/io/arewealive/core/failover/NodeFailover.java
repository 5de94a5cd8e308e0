package io.arewealive.core.failover;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.hook.SupervisedScript;
import io.arewealive.core.failover.jobs.JobController;
import io.arewealive.core.failover.jobs.JobRecords;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.failover.leadership.ObsoleteCandidates;
import io.arewealive.core.failover.leadership.Successors;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.CpuLimit;
import io.arewealive.core.failover.lease.CpuThrottling;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lock.CallerWaits;
import io.arewealive.core.failover.lock.LockRequest;
import io.arewealive.core.failover.lock.LockedTask;
import io.arewealive.core.failover.lock.NodeLocks;
import io.arewealive.core.failover.lock.SkippedLocks;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.WorkNames;
import io.arewealive.part.Registration;
import io.arewealive.spi.ApplicationLifecycle;
import io.arewealive.spi.Attendance;
import io.arewealive.spi.RemoteHooks;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Implements {@code Failover}, and owns the rules thread, which evaluates leaderships, jobs and locks. The thread is
 * started when it is first needed. Thread-safe.
 */
public final class NodeFailover
        implements Failover, ApplicationLifecycle, RemoteHooks, LeadershipController.RuleThread, AutoCloseable {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(20).toNanos();

    /** The total time that {@link #close} waits for the rules thread, after the hooks have stopped. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** The part of {@link #CLOSE_TIMEOUT} in which tasks and listeners may stop. */
    private static final Duration STOP_TIMEOUT = Duration.ofMillis(1_500);

    /**
     * Replaces {@link #STOP_TIMEOUT} in {@link #close} when the shutdown is running late. That is the case if the node
     * has no quorum, and {@link #finishWork} has already taken longer than {@code STOP_TIMEOUT}. The timeout is short
     * because the node needs the rest of the shutdown time to leave the cluster.
     */
    private static final Duration LATE_STOP_TIMEOUT = Duration.ofMillis(250);

    private final Threads threads;
    private final ControllerContext context;
    private final Function<NodeSnapshot, LeaseTiming> timing;
    private final LeadershipController leaderships;
    private final ObsoleteCandidates obsoleteCandidates;
    private final JobController jobs;
    private final NodeLocks locks;
    private final StartupWait startup;
    private final SkippedLocks skippedLocks;
    private final LeaseLosses losses;
    private final CpuLimit cpuLimit;
    private final Queue<Runnable> pendingFacts = new ConcurrentLinkedQueue<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private final Thread thread;
    private volatile boolean started;
    private volatile boolean closing;
    private volatile boolean hasWaitedForWork;
    private volatile boolean waitsForTurn;

    // used only by the rules thread
    private final LeadershipRules elections;
    private final ScheduleRules schedules;
    private List<Object> recipientsBasis = List.of();

    /**
     * Creates the controllers, without starting the rules thread.
     *
     * @param timing returns the lease timing according to the cluster-wide settings
     */
    public NodeFailover(
            Threads threads,
            ControllerContext context,
            Function<NodeSnapshot, LeaseTiming> timing,
            StartupWait startup,
            CpuLimit cpuLimit) {
        this.startup = startup;
        this.cpuLimit = cpuLimit;
        this.skippedLocks = new SkippedLocks(threads.node(), startup::isJoinOverdue, context.nanos());
        this.threads = threads;
        this.context = context;
        this.timing = timing;
        String exitProofDigest =
                context.guard().map(CrashNotifier::secretDigest).orElse("");
        LeaseTiming initial = timing.apply(context.snapshot().get());
        this.elections = new LeadershipRules(context.incarnation(), exitProofDigest, initial);
        this.schedules = new ScheduleRules(context.incarnation(), exitProofDigest, initial);
        this.losses = new LeaseLosses(threads.node(), context, new CpuThrottling(Path.of("/")));
        this.leaderships = new LeadershipController(
                threads, context, elections, losses.listener(LeaseLosses.Work.LEADERSHIP), this);
        this.obsoleteCandidates = new ObsoleteCandidates(context);
        this.jobs = new JobController(
                threads,
                schedules,
                this::submit,
                (command, then) -> context.store().submit(command, JobDecision.WRITE_TIMEOUT, then),
                context::clusterTime,
                losses.listener(LeaseLosses.Work.RUN));
        this.locks = new NodeLocks(
                context, new CallerWaits(), startup, losses.listener(LeaseLosses.Work.LOCK), () -> submit(() -> {}));
        this.thread = threads.restarting("awa-leadership-" + threads.node(), this::run);
        context.records().addListener(() -> LockSupport.unpark(thread));
    }

    public LeadershipController leaderships() {
        return leaderships;
    }

    public JobController jobs() {
        return jobs;
    }

    /** Returns the problems of hooks, leases and locks that only this node knows. */
    public List<Problem> localProblems() {
        List<Problem> problems = new ArrayList<>(leaderships.localProblems());
        losses.problem().ifPresent(problems::add);
        skippedLocks.problem().ifPresent(problems::add);
        return problems;
    }

    @Override
    public long lostLeases() {
        return losses.count();
    }

    /** Returns whether this node has a job or is a candidate. */
    public boolean hasWork() {
        return jobs.hasJobs() || leaderships.isCandidate();
    }

    /** Reports that the process with this exit proof has exited, on whichever node it ran. */
    public synchronized void processEnded(String exitProofDigest) {
        if (started) {
            submit(() -> elections.processEnded(exitProofDigest));
            submit(() -> schedules.processEnded(exitProofDigest));
            leaderships.processEnded(exitProofDigest);
        }
    }

    /**
     * Runs an action on the rules thread, and then evaluates the rules with the current time. Leaderships and jobs that
     * were registered earlier take effect before the action runs. If the rules thread has not been started, only runs
     * the action, on the calling thread.
     */
    public synchronized void evaluateAfter(Runnable action) {
        if (started) {
            submit(action);
        } else {
            action.run();
        }
    }

    /**
     * Stops all leader tasks and the rules thread. Called when a test crashes the node, so that {@link #close} does not
     * wait for the node's writes.
     */
    public void abandon() {
        leaderships.withdrawAll();
        jobs.abort();
        evaluateAfter(thread::interrupt);
    }

    /** Called on the event loop's thread when a new snapshot of the node has been published. */
    public void snapshotChanged() {

        leaderships.snapshotChanged();
        if (waitsForTurn || locks.hasWaiters()) {
            LockSupport.unpark(thread);
        }
        if (!started && JobRecords.existIn(context.records().snapshot())) {
            startThread(); // even a node without jobs reports lost and overdue runs
        }
        if (!started && obsoleteCandidates.isResponsible()) {
            startThread();
        }
    }

    @Override
    public Leadership leadership(String name, LeadershipOptions options) {
        return leaderships.leadership(name, options);
    }

    @Override
    public Optional<String> leaderOf(String name) {
        return leaderships.leaderOf(name);
    }

    @Override
    public boolean isLeader(String name) {
        return leaderships.isLeader(name);
    }

    @Override
    public Registration addHook(String name, String leadership, Driver hook) {
        return leaderships.addHook(name, leadership, hook);
    }

    /** Adds a script hook, which stays registered until the node closes. */
    public void addScriptHook(String name, String leadership, SupervisedScript script, Wording wording) {
        leaderships.addScriptHook(
                name,
                leadership,
                script,
                () -> timing.apply(context.snapshot().get()).configured(),
                wording);
    }

    @Override
    public Attendance pollRemoteHook(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        return leaderships.pollRemoteHook(status, stop, wait);
    }

    @Override
    public void removeRemoteHook(String hook) {
        leaderships.removeRemoteHook(hook);
    }

    @Override
    public Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(task, "task");
        WorkNames.requireOfJob(name);
        begin();
        return jobs.register(name, schedule, options, task);
    }

    @Override
    public Optional<ClusterLock> tryLock(String name, Duration atMost) {
        LockAttempt attempt = attemptLock(name, atMost);
        skippedLocks.attempted(name, attempt);
        return attempt.acquired();
    }

    @Override
    public void awaitFirstJoin() {
        startup.awaitFirstJoin(() -> LOG.info(
                "node={} thread {} needs a lock, and waits until this node has joined its cluster",
                threads.node(),
                Thread.currentThread().getName()));
    }

    @Override
    public boolean wasLockedWithin(String name, Duration period, Duration atLeast) {
        WorkNames.requireOfLock(name);
        return locks.wasHeldWithin(name, period, atLeast);
    }

    @Override
    public LockAttempt attemptLock(String name, Duration atMost) {
        return lockRequest(name, atMost).attempt();
    }

    @Override
    public LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) throws Exception {
        return lockRequest(name, atMost).run(task, this::keepRenewing);
    }

    private synchronized Registration keepRenewing(LockedTask task) {
        begin();
        return locks.keepRenewing(task);
    }

    @Override
    public LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        return lockRequest(name, atMost).await(timeout, this::begin);
    }

    private LockRequest lockRequest(String name, Duration atMost) {
        WorkNames.requireOfLock(name);
        begin();
        return locks.request(name, atMost);
    }

    @Override
    public synchronized void begin() {
        if (closing) {
            throw new IllegalStateException("this node is closed");
        }
        startThread();
    }

    private synchronized void startThread() {
        if (!started && !closing) {
            started = true;
            thread.start();
        }
    }

    @Override
    public void submit(Runnable fact) {
        pendingFacts.add(fact);
        LockSupport.unpark(thread);
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    private void run() {
        boolean isLast = false;
        long dueNanos = now();
        while (!isLast && !isDone()) {
            // After an interrupt, evaluate the rules one last time. Leaderships may just have been closed, and only an
            // evaluation stops their tasks.
            isLast = thread.isInterrupted();
            for (Runnable fact = pendingFacts.poll(); fact != null; fact = pendingFacts.poll()) {
                threads.reportingFailures(thread.getName(), fact).run();
            }
            long startNanos = now();
            losses.wokeUp(startNanos - dueNanos);
            cpuLimit.refreshIfDue(startNanos);
            RecordSnapshot records = context.records().snapshot();
            LeaseTiming current = timing.apply(context.snapshot().get());
            leaderships.evaluate(records, current);
            jobs.evaluate(records, context.snapshot().get(), current);
            obsoleteCandidates.deleteIfDue();
            if (!elections.isDone() || !schedules.isDone()) {
                context.guard().ifPresent(this::updateRecipients);
            }
            waitsForTurn = elections.isWaitingForTurn() || schedules.isWaitingForOthers();
            long deadline = Math.min(locks.tick(), Math.min(elections.deadlineNanos(), jobs.deadlineNanos()));
            long latest = now() + (records.isComplete() ? MAX_WAIT_NANOS : RETRY_NANOS);
            dueNanos = Math.max(startNanos, Math.min(latest, Math.min(deadline, losses.tick())));
            long nanos = dueNanos - now();
            if (nanos > 0 && pendingFacts.isEmpty() && !isDone()) {
                LockSupport.parkNanos(this, nanos);
            }
        }
        done.countDown();
    }

    private void updateRecipients(CrashNotifier guard) {
        NodeSnapshot node = context.snapshot().get();
        List<Object> basis = List.of(node.status().nodes(), leaderships.leadershipStates(), schedules.isDone());
        if (basis.equals(recipientsBasis)) {
            return;
        }
        recipientsBasis = basis;
        guard.setRecipients(
                schedules.isDone()
                        ? Successors.of(node, leaderships.leadershipStates())
                        : Successors.withJobs(node, leaderships.leadershipStates()));
    }

    private void shortenLeases() {
        elections
                .leftBehind()
                .forEach(lease -> UnfinishedWork.shorten(LeadershipController.holderKey(lease.name()), lease, context));
        schedules
                .leftBehind()
                .forEach(lease -> UnfinishedWork.shorten(JobRecords.leaseKey(lease.name()), lease, context));
    }

    private boolean isDone() {
        return closing && locks.isDone() && elections.isDone() && schedules.isDone();
    }

    @Override
    public void finishJobs(Duration stopTimeout, Duration timeout) {
        jobs.finish(stopTimeout, timeout);
    }

    @Override
    public void callerShutsDown() {
        Threads.markAsShuttingDown();
        startup.endJoinWait();
    }

    @Override
    public void finishLeaderTasks(Duration stopTimeout) {
        leaderships.finishTasks(stopTimeout);
    }

    /**
     * Stops starting job runs. Then waits for the runs in progress, and for the leaderships that have a stop timeout.
     */
    public void finishWork() {
        long startNanos = now();
        leaderships.finishAround(() -> finishJobs(JobOptions.DEFAULT_STOP_TIMEOUT, Duration.ZERO));
        hasWaitedForWork = now() - startNanos > STOP_TIMEOUT.toNanos();
    }

    /**
     * Releases all leaderships, so that other nodes take over immediately. A leadership that cannot be released in time
     * remains held until its lease expires.
     */
    @Override
    public void close() {
        synchronized (this) {
            closing = true;
            if (!started) {
                return;
            }
        }
        leaderships.beginClose();
        jobs.abort();
        locks.beginClose();

        LockSupport.unpark(thread);
        long deadlineNanos = now() + CLOSE_TIMEOUT.toNanos();
        try {
            boolean isLate =
                    hasWaitedForWork && !context.snapshot().get().status().quorum();
            if (!done.await((isLate ? LATE_STOP_TIMEOUT : STOP_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.info(
                        "node={} could not withdraw from all leaderships in time; its leases expire by themselves",
                        threads.node());
                submit(this::shortenLeases);
                thread.interrupt();
            }
            new UnfinishedWork(leaderships.unfinished(), jobs.unfinished(), locks.unfinished())
                    .report(threads.node(), context);
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        Threads.join(thread, Duration.ofNanos(Math.max(RETRY_NANOS, deadlineNanos - now())));
        leaderships.endClose();
        locks.endClose();
    }
}
