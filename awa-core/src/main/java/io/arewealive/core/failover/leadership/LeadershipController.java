package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.CallbackPool;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.jobs.JobController;
import io.arewealive.core.failover.jobs.JobRecords;
import io.arewealive.core.failover.rules.ClusterSnapshot;
import io.arewealive.core.failover.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.rules.Decision;
import io.arewealive.core.failover.rules.LeadershipRules;
import io.arewealive.core.failover.rules.LeaseTiming;
import io.arewealive.core.failover.schedule.JobDecision;
import io.arewealive.core.failover.schedule.ScheduleRules;
import io.arewealive.core.process.guard.CrashNotifier;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.failover.Attendance;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduledTask;
import io.arewealive.internal.WorkNames;
import io.arewealive.kv.KvKeys;
import io.arewealive.part.Registration;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs leader election for this node: reads the replicated records, evaluates the rules and executes their decisions on one thread. The
 * thread starts with the first leadership, job, driver or lock.
 */
public final class LeadershipController implements Failover, AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(LeadershipController.class);
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long RETRY_NANOS = Duration.ofMillis(20).toNanos();
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private static final Duration STOP_TIMEOUT = Duration.ofMillis(1_500);

    /** What remains for tasks and listeners after a wait for jobs: without a quorum, leaving needs the rest of the time to close. */
    private static final Duration LATE_STOP_TIMEOUT = Duration.ofMillis(250);

    private final Threads threads;
    private final ControllerContext context;
    private final Function<NodeSnapshot, LeaseTiming> timing;
    private final Map<String, Participation> participations = new ConcurrentHashMap<>();
    /** Leaderships whose work on this node is stopped by another process. */
    private final Set<String> externallyStopped = ConcurrentHashMap.newKeySet();

    /** The participations with a stop timeout, for which a closing node waits. */
    private final Set<Participation> awaited = ConcurrentHashMap.newKeySet();

    private final Queue<Runnable> pendingFacts = new ConcurrentLinkedQueue<>();

    private final CountDownLatch done = new CountDownLatch(1);
    private final CallbackPool callbacks;
    private final JobController jobs;
    private final NodeLocks locks;

    private final Drivers drivers;
    private final Thread thread;
    private volatile boolean started;
    private volatile SortedMap<String, LeadershipState> leadershipStates = Collections.emptySortedMap();

    private volatile boolean closing;
    private volatile boolean hasWaitedForWork;
    private volatile boolean waitsForTurn;

    // used by the controller thread only
    private final LeadershipRules leaderships;
    private final ScheduleRules schedules;
    private final Map<String, Participation> heldParticipations = new HashMap<>();
    /** Tasks that run after the next evaluation of the rules. */
    private final List<Runnable> afterDecisions = new ArrayList<>();

    /**
     * Creates a controller. Its thread starts with the first call that needs it.
     *
     * @param timing returns the duration of leases according to the settings of the cluster
     */
    public LeadershipController(
            Threads threads,
            ControllerContext context,
            Function<NodeSnapshot, LeaseTiming> timing,
            StartupWait startup) {
        this.threads = threads;
        this.context = context;
        this.timing = timing;
        this.leaderships = new LeadershipRules(
                context.incarnation(),
                context.guard().map(CrashNotifier::secretDigest).orElse(""),
                timing.apply(context.snapshot().get()));
        this.schedules = new ScheduleRules(
                context.incarnation(),
                context.guard().map(CrashNotifier::secretDigest).orElse(""),
                timing.apply(context.snapshot().get()));
        this.callbacks = new CallbackPool(threads, true);
        this.jobs = new JobController(
                threads,
                schedules,
                this::submit,
                (command, then) -> context.store().submit(command, JobDecision.WRITE_TIMEOUT, then),
                context::clusterTime);
        this.locks = new NodeLocks(context, new CallerWaits(), startup, () -> submit(() -> {}));
        this.drivers = new Drivers(this, threads, context);
        this.thread = threads.restarting("awa-leadership-" + threads.node(), this::run);
        context.records().addListener(() -> LockSupport.unpark(thread));
    }

    /** Returns the name under which the controller of a node writes to the store. */
    public static String author(String node) {
        return KvKeys.ownAuthor(node);
    }

    /** Returns the key of the record that names the holder. The number of its lease is the fencing token. */
    public static String holderKey(String leadership) {
        return LeadershipRecords.HOLDERS.key(leadership);
    }

    /** Returns the fencing token of the holder; 0 if there is none. */
    public static long tokenOf(String leadership, RecordSnapshot records) {
        return records.lease(LeadershipRecords.HOLDERS, leadership);
    }

    /** Reports that the process with this exit proof has ended, on whichever node it ran. Thread-safe. */
    public synchronized void processEnded(String seal) {
        if (started) {
            submit(() -> leaderships.processEnded(seal));
            submit(() -> schedules.processEnded(seal));
        }
    }

    /** Runs an action after all earlier registrations have taken effect, and then evaluates the rules with the current time. Thread-safe. */
    public synchronized void evaluateAfter(Runnable action) {
        if (started) {
            submit(action);
        } else {
            action.run();
        }
    }

    /** Stops all leader tasks and ends the thread, so that {@link #close} does not wait for writes of a node that a test has crashed. */
    public void abandon() {
        participations.values().forEach(Participation::close);
        jobs.abort();
        evaluateAfter(thread::interrupt);
    }

    /** Called on the event loop's thread when a new snapshot of the node has been published. */
    public void snapshotChanged() {
        drivers.raiseAlerts();
        callbacks.provideThread();
        if (waitsForTurn) {
            LockSupport.unpark(thread);
        }
        if (!started && JobRecords.existIn(context.records().snapshot())) {
            startThread(); // a node without jobs reports lost and overdue runs, too
        }
    }

    @Override
    public Leadership leadership(String name, LeadershipOptions options) {
        drivers.usedByApplication(name);
        return participate(name, options);
    }

    @Override
    public Optional<String> leaderOf(String name) {
        WorkNames.require(name);
        NodeSnapshot snapshot = context.snapshot().get();
        return Optional.ofNullable(LeadershipStates.of(context.records().snapshot())
                        .leaderships()
                        .get(name))
                .filter(state -> snapshot.status().quorum())
                .flatMap(LeadershipState::held)
                .map(held -> held.holder().name());
    }

    @Override
    public boolean isLeader(String name) {
        WorkNames.require(name);
        return findParticipation(name).filter(Participation::isLeader).isPresent();
    }

    Participation participate(String name, LeadershipOptions options) {
        return participate(name, options, () -> {});
    }

    /** @param first runs before the rules decide about this leadership */
    private Participation participate(String name, LeadershipOptions options, Runnable first) {
        Objects.requireNonNull(options, "options");
        begin(name);
        return participations.compute(name, (unused, before) -> {
            var part = before == null ? new Participation(name, this, threads, context.nanos()) : before;
            if (!part.options().equals(Optional.of(options))) {
                part.take(options);
                submit(() -> {
                    leaderships.enter(name, options.priority(), options.preempt());
                    leaderships.setGroup(name, options.balancingGroup().orElse(""));
                    if (before == null) {
                        leaderships.setStopTimeout(name, Leadership.DEFAULT_STOP_TIMEOUT);
                    }
                    first.run();
                });
            }
            return part;
        });
    }

    /** Joins the election for a leadership whose work on this node can also be stopped by another process. */
    public Guarded participateGuarded(
            String name, LeadershipOptions options, StoppableListener acting, ExternalStop ending) {
        externallyStopped.add(name);
        Runnable how = () -> {
            leaderships.freeze(name, ending.isFrozen());
            leaderships.setExternalStop(name, ending.proof(), ending.stop());
            leaderships.hasWork(name, true);
        };
        Participation part = participate(name, options, how);
        submit(how); // also if this node participated before
        guard(
                part,
                acting,
                ending.proof(),
                ending.stop(),
                UNLIMITED); // the lease is not released until the work is stopped
        return new Guarded(part);
    }

    /**
     * How another process stops the work for a leadership.
     *
     * @param proof returns the digest of the secret that the process sends once the work is stopped
     * @param stop how long stopping may take
     * @param isFrozen whether the work continues on this node without a quorum, and no other node takes over
     */
    public record ExternalStop(Supplier<String> proof, Duration stop, boolean isFrozen) {}

    /** The participation in such a leadership. */
    public record Guarded(Participation part) {

        /** Returns for how long this node is certain to hold the leadership. */
        public Duration left() {
            return part.left();
        }

        /** Changes the options of the candidacy. */
        public void change(LeadershipOptions options) {
            part.change(options);
        }

        /** Releases the leadership, and does not claim it again for this time. */
        public void resign(Duration pause) {
            part.resign(pause);
        }

        /** Withdraws the candidacy. */
        public void close() {
            part.close();
        }
    }

    @Override
    @Deprecated
    public Registration addDriver(String name, String leadership, Driver driver) {
        Objects.requireNonNull(driver, "driver");
        begin(name);
        return drivers.add(name, leadership, driver);
    }

    @Override
    @Deprecated
    public Attendance attend(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        begin(status.name());
        return drivers.attend(status, stop, wait);
    }

    @Override
    @Deprecated
    public void dismiss(String driver) {
        drivers.dismiss(driver);
    }

    CallbackPool callbacks() {
        return callbacks;
    }

    /** Returns the participation of this node in a leadership. */
    Optional<Participation> findParticipation(String name) {
        return Optional.ofNullable(participations.get(name));
    }

    /** Returns whether the work for this leadership is stopped by another process. */
    boolean isStoppedExternally(String name) {
        return externallyStopped.contains(name);
    }

    /** Extends the time that work on this node may take to stop before the leadership is released. */
    void extendHandover(String name, Duration stop) {
        submit(() -> leaderships.extendHandover(name, stop));
    }

    /**
     * Adds a listener for work in another process. After a loss, other nodes wait for the proof of that process, or as long as its stop may
     * take. A leadership that this node acquired before this call is released first, without notifying the listener: if this node ended
     * during that time, other nodes would not wait.
     */
    void guard(
            Participation part, LeadershipListener listener, Supplier<String> proof, Duration stop, Duration allowed) {
        part.expect(listener);
        submit(() -> {
            leaderships.setExternalStop(part.name(), proof, stop);
            leaderships.extendHandover(part.name(), allowed);
            afterDecisions.add(() -> part.admit(listener));
        });
    }

    /** Returns all leaderships known to this node, by name. */
    public SortedMap<String, LeadershipState> leadershipStates() {
        return leadershipStates;
    }

    /** Returns the problems of the drivers and leader tasks that only this node knows. */
    public List<Problem> localProblems() {
        List<Problem> problems = new ArrayList<>(drivers.problems());
        RecordSnapshot records = context.records().snapshot();
        for (Participation part : participations.values()) {
            if (!isStoppedExternally(part.name())) {
                LeaderTaskProblems.ofLocal(part, records, threads.node()).ifPresent(problems::add);
            }
        }
        return problems;
    }

    /** Returns the status of the drivers that this node serves, sorted by name. */
    public List<DriverStatus> drivers() {
        return drivers.status();
    }

    /** Returns whether this node has a job or is a candidate. */
    public boolean hasWork() {
        return jobs.hasJobs() || !participations.isEmpty();
    }

    /** Returns the jobs of this node. */
    public JobController jobs() {
        return jobs;
    }

    @Override
    public Registration schedule(String name, Schedule schedule, ScheduledTask task) {
        Objects.requireNonNull(task, "task");
        return schedule(name, schedule, JobOptions.DEFAULT, run -> task.run(run.due()));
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
        return attemptLock(name, atMost).acquired();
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

    private void begin(String name) {
        WorkNames.require(name);
        begin();
    }

    private synchronized void begin() {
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

    private void submit(Runnable fact) {
        pendingFacts.add(fact);
        LockSupport.unpark(thread);
    }

    /** Sets whether a task or a driver on this node needs the leadership. */
    void hasWork(String name, boolean now) {
        submit(() -> leaderships.hasWork(name, now));
    }

    void resign(String name, Duration pause) {
        submit(() -> leaderships.resign(name, pause, now()));
    }

    void taskFailed(String name, String failure, Duration pause) {
        submit(() -> leaderships.taskFailed(name, failure, pause, now()));
    }

    void setStopTimeout(Participation part, Duration time) {
        awaited.add(part);
        submit(() -> {
            leaderships.setStopTimeout(part.name(), time);
            awaited.removeIf(Participation::hasEnded);
        });
    }

    void withdraw(Participation part) {
        if (participations.remove(part.name(), part)) {
            submit(() -> leaderships.withdraw(part.name()));
        }
    }

    /** Called when everything on this node has been notified of the loss and has stopped. */
    void stopped(String name, long token) {
        submit(() -> leaderships.stopped(name, token, now()));
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    private void run() {
        boolean isLast = false;
        while (!isLast && !isDone()) {
            isLast = thread.isInterrupted(); // only an evaluation stops the tasks that were closed before
            for (Runnable fact = pendingFacts.poll(); fact != null; fact = pendingFacts.poll()) {
                isolated(fact);
            }
            RecordSnapshot records = context.records().snapshot();
            LeadershipStates states = LeadershipStates.of(records);
            leaderships.setTiming(timing.apply(context.snapshot().get()));
            ClusterSnapshot snapshot =
                    LeadershipStates.snapshot(records, context.snapshot().get());
            leaderships.leasesLost(context.snapshot().get().keys().freshness()::isLeaseLost);
            leadershipStates = snapshot.leadershipStates();
            leaderships.decide(snapshot, now(), context.wall().get()).forEach(this::execute);
            afterDecisions.forEach(this::isolated);
            afterDecisions.clear();
            jobs.evaluate(
                    records,
                    context.snapshot().get(),
                    timing.apply(context.snapshot().get()));
            context.guard()
                    .filter(guard -> !leaderships.isDone() || !schedules.isDone())
                    .ifPresent(guard -> guard.setRecipients(
                            schedules.isDone()
                                    ? Successors.of(context.snapshot().get(), states.leaderships())
                                    : Successors.withJobs(context.snapshot().get(), states.leaderships())));
            waitsForTurn = leaderships.isWaitingForTurn() || schedules.isWaitingForOthers();
            long deadline = Math.min(locks.tick(), Math.min(leaderships.deadlineNanos(), schedules.deadlineNanos()));
            long nanos = Math.min(deadline - now(), records.isComplete() ? MAX_WAIT_NANOS : RETRY_NANOS);
            if (nanos > 0 && pendingFacts.isEmpty() && !isDone()) {
                LockSupport.parkNanos(this, nanos);
            }
        }
        done.countDown();
    }

    /** A step that fails must not discard or delay those of other leaderships and jobs. */
    private void isolated(Runnable step) {
        threads.reportingFailures(thread.getName(), step).run();
    }

    private boolean isDone() {
        return closing && locks.isDone() && leaderships.isDone() && schedules.isDone();
    }

    private void execute(Decision decision) {
        isolated(() -> dispatch(decision));
    }

    private void dispatch(Decision decision) {
        if (decision instanceof Decision.Lead lead) {
            Participation part = heldParticipations.computeIfAbsent(lead.name(), participations::get);
            if (part != null) {
                part.acquired(lead.token(), lead.untilNanos(), lead.holder());
            }
        } else if (decision instanceof Decision.Stop stop) {
            Participation part = heldParticipations.remove(stop.name());
            if (part == null) {
                leaderships.stopped(stop.name(), stop.token(), now());
                pendingFacts.add(() -> {}); // triggers another evaluation
            } else {
                part.lost(stop.token());
                if (!stop.isResignation()) {
                    LOG.info("node={} no longer leads {}: {}", threads.node(), stop.name(), stop.why());
                }
            }
        } else if (decision instanceof Decision.Write write) {
            context.store()
                    .submit(
                            LeadershipCommands.command(write),
                            write.timeout(),
                            outcome -> submit(() -> leaderships.written(write.number(), outcome, now())));
        }
    }

    /** Begins no further run of a job, and waits for those in progress and for the leaderships with a stop timeout. */
    public void finishWork() {
        long startNanos = now();
        List<Participation> stopping = List.copyOf(awaited);
        stopping.forEach(Participation::close);
        jobs.finish();
        try {
            for (Participation part : stopping) {
                part.awaitEnd();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        hasWaitedForWork = now() - startNanos > STOP_TIMEOUT.toNanos();
    }

    /** Releases all leaderships, so that other nodes take over immediately. Those that cannot be released in time end with their leases. */
    @Override
    public void close() {
        synchronized (this) {
            closing = true;
            if (!started) {
                return;
            }
        }
        callbacks.close();
        List<Participation> open = List.copyOf(participations.values());
        open.forEach(Participation::close);
        drivers.close();
        jobs.abort();
        locks.beginClose();

        LockSupport.unpark(thread);
        try {
            boolean isLate =
                    hasWaitedForWork && !context.snapshot().get().status().quorum();
            if (!done.await((isLate ? LATE_STOP_TIMEOUT : STOP_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)) {
                reportUnfinished(open);
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        Threads.join(thread, STOP_TIMEOUT);
        open.forEach(Participation::interruptListener);
        locks.endClose();
    }

    private void reportUnfinished(List<Participation> closed) {
        LOG.info(
                "node={} could not withdraw from all leaderships in time; its leases expire by themselves",
                threads.node());
        closed.stream()
                .filter(Participation::isStopping)
                .forEach(part -> LOG.warn(
                        "node={} closes while a task or listener of {} is still running; another node may start the same task when the lease has expired",
                        threads.node(),
                        part.name()));
    }
}
