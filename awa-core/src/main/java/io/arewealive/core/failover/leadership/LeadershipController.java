package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.CallbackPool;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.hook.SupervisedScript;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.KeptLease;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.WorkNames;
import io.arewealive.kv.KvKeys;
import io.arewealive.part.Registration;
import io.arewealive.spi.Attendance;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects the application's leaderships and hooks to the {@link LeadershipRules}, and executes the decisions of the
 * rules. Thread-safe.
 */
public final class LeadershipController {

    private static final AsyncLogger LOG = AsyncLogger.of(LeadershipController.class);
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private final Threads threads;
    private final ControllerContext context;
    private final Map<String, Participation> participations = new ConcurrentHashMap<>();
    /** The leaderships for which a separate process can stop this node's work; see {@link #participateGuarded}. */
    private final Set<String> externallyStopped = ConcurrentHashMap.newKeySet();

    /** The leases that this node holds for the leaderships in {@link #externallyStopped}. */
    private final Map<String, KeptLease> keptLeases = new ConcurrentHashMap<>();

    /** The participations for which a closing node waits. */
    private final Set<Participation> awaited = ConcurrentHashMap.newKeySet();

    /** The threads of all running tasks, including the tasks of closed participations. */
    private final Map<Thread, Participation> runningTasks = new ConcurrentHashMap<>();

    /** The participations whose work is being stopped, including closed participations. */
    private final Set<Participation> stopping = ConcurrentHashMap.newKeySet();

    private final CallbackPool callbacks;

    private final Drivers drivers;
    private final RuleThread thread;
    private final LeaseLosses.Listener losses;
    private volatile List<Participation> closed = List.of();
    private volatile SortedMap<String, LeadershipState> leadershipStates = Collections.emptySortedMap();

    // used only by the rules thread
    private final LeadershipRules leaderships;
    private final Map<String, Participation> heldParticipations = new HashMap<>();
    /** Tasks that run after the next evaluation of the rules. */
    private final List<Runnable> afterDecisions = new ArrayList<>();

    /** The thread that evaluates the rules. */
    public interface RuleThread {
        /**
         * Starts the thread if it is not running yet.
         *
         * @throws IllegalStateException if the node is closed
         */
        void begin();

        /** Runs an action on the rules thread, before the next evaluation. */
        void submit(Runnable fact);
    }

    public LeadershipController(
            Threads threads,
            ControllerContext context,
            LeadershipRules rules,
            LeaseLosses.Listener losses,
            RuleThread thread) {
        this.losses = losses;
        this.threads = threads;
        this.context = context;
        this.leaderships = rules;
        this.thread = thread;
        this.callbacks = new CallbackPool(threads, true);
        this.drivers = new Drivers(this, threads, context);
    }

    /** Returns the author name under which a node's controllers write to the store. */
    public static String author(String node) {
        return KvKeys.ownAuthor(node);
    }

    /** Returns the key of a leadership's holder record. The number of the record's lease is the fencing token. */
    public static String holderKey(String leadership) {
        return LeadershipRecords.HOLDERS.key(leadership);
    }

    /** Returns the fencing token of the holder; 0 if there is none. */
    public static long tokenOf(String leadership, RecordSnapshot records) {
        return records.lease(LeadershipRecords.HOLDERS, leadership);
    }

    /** Called on the event loop's thread when a new snapshot of the node has been published. */
    public void snapshotChanged() {
        callbacks.provideThread();
    }

    public Leadership leadership(String name, LeadershipOptions options) {
        drivers.usedByApplication(name);
        return participate(name, options);
    }

    public Optional<String> leaderOf(String name) {
        WorkNames.require(name);
        if (!context.snapshot().get().status().quorum()) {
            return Optional.empty();
        }
        return Optional.ofNullable(LeadershipStates.of(context.records().snapshot())
                        .leaderships()
                        .get(name))
                .flatMap(LeadershipState::held)
                .map(held -> held.holder().name());
    }

    public boolean isLeader(String name) {
        WorkNames.require(name);
        return findParticipation(name).filter(Participation::isLeader).isPresent();
    }

    Participation participate(String name, LeadershipOptions options) {
        return participate(name, options, () -> {});
    }

    /**
     * Joins an election, or updates the options of an existing participation.
     *
     * @param first runs on the rules thread before the rules next evaluate this leadership; not run if the options are
     *     unchanged
     */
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
            leaderships.fixLease(name);
            leaderships.freeze(name, ending.isFrozen());
            leaderships.setExternalStop(name, ending.proof(), ending.stop());
            leaderships.hasWork(name, true);
        };
        Participation part = participate(name, options, how);
        submit(how); // participate does not run it if the options are unchanged
        guard(
                part,
                acting,
                ending.proof(),
                ending.stop(),
                UNLIMITED); // no time limit: the lease is kept until the work has stopped
        return new Guarded(part);
    }

    /**
     * Returns the time until a leadership's lease may expire, or zero if it may already have expired. Applies to
     * leaderships whose work another process stops; see {@link ExternalStop}. Also works while the work is stopping for
     * a handover.
     */
    public Duration leaseRemaining(String name, long token) {
        KeptLease lease = keptLeases.get(name);
        return lease == null ? Duration.ZERO : lease.remaining(token, now());
    }

    /**
     * Describes how another process stops the work for a leadership.
     *
     * @param proof returns the digest of the secret that the process sends once the work is stopped
     * @param stop how long stopping may take
     * @param isFrozen whether the work continues on this node without a quorum, and no other node takes over
     */
    public record ExternalStop(Supplier<String> proof, Duration stop, boolean isFrozen) {}

    /** A handle for this node's participation in an externally stopped leadership. */
    public record Guarded(Participation part) {

        /** Returns how much longer this node is certain to hold the leadership. */
        public Duration left() {
            return part.left();
        }

        /** Changes the options of the candidacy. */
        public void change(LeadershipOptions options) {
            part.change(options);
        }

        /** Releases the leadership, and does not claim it again until the pause is over. */
        public void resign(Duration pause) {
            part.resign(pause);
        }

        /** Withdraws the candidacy. */
        public void close() {
            part.close();
        }
    }

    public Registration addHook(String name, String leadership, Driver driver) {
        Objects.requireNonNull(driver, "driver");
        begin(name);
        return drivers.add(name, leadership, driver);
    }

    /**
     * Adds a script hook, which starts only after it has stopped on the previous leader.
     *
     * @param lease returns the configured lease
     */
    public void addScriptHook(
            String name, String leadership, SupervisedScript script, Supplier<Duration> lease, Wording wording) {
        begin(name);
        var node = new ScriptHook.Surroundings(
                lease, () -> Successors.of(context.snapshot().get(), leadershipStates), wording);
        drivers.addScript(name, leadership, script, node);
    }

    /** Passes an exit proof to the hooks. */
    public void processEnded(String exitProofDigest) {
        drivers.processEnded(exitProofDigest);
    }

    public Attendance pollRemoteHook(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        begin(status.name());
        return drivers.attend(status, stop, wait);
    }

    public void removeRemoteHook(String driver) {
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
     * Adds a listener for work that runs in another process. If this node is lost, other nodes delay their takeover.
     * They wait until the other process proves that the work has stopped, or until the time allowed for stopping has
     * elapsed.
     *
     * <p>This node may already hold the leadership, under a lease that does not include that delay. In that case, it
     * first releases the lease. The new listener is not notified of the release.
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
        for (Participation part : stopping) {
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

    public boolean isCandidate() {
        return !participations.isEmpty();
    }

    private void begin(String name) {
        WorkNames.require(name);
        thread.begin();
    }

    private void submit(Runnable fact) {
        thread.submit(fact);
    }

    /** Sets whether a task or a driver on this node needs the leadership. */
    void hasWork(String name, boolean now) {
        submit(() -> leaderships.hasWork(name, now));
    }

    void setHooks(String name, List<String> hooks) {
        submit(() -> leaderships.setHooks(name, hooks));
    }

    void resign(String name, Duration pause) {
        submit(() -> leaderships.resign(name, pause, now()));
    }

    void taskFailed(String name, String failure, Duration ranFor, Duration pause) {
        submit(() -> leaderships.taskFailed(name, failure, ranFor, pause, now()));
    }

    void setOnlyHooks(String name, boolean only) {
        submit(() -> leaderships.setOnlyHooks(name, only));
    }

    void setStopTimeout(String name, Duration time) {
        submit(() -> leaderships.setStopTimeout(name, time));
    }

    /** Makes a closing node wait for the tasks of this participation. */
    void awaitAtClose(Participation part) {
        awaited.add(part);
        submit(() -> awaited.removeIf(Participation::hasEnded));
    }

    void runTask(Participation part, Runnable task) {
        runningTasks.put(Thread.currentThread(), part);
        try {
            task.run();
        } finally {
            runningTasks.remove(Thread.currentThread());
        }
    }

    void withdraw(Participation part) {
        if (participations.remove(part.name(), part)) {
            submit(() -> leaderships.withdraw(part.name()));
        }
    }

    /** Called when everything on this node has been notified of the loss and has stopped. */
    void stopped(Participation part, long token) {
        stopping.remove(part);
        submit(() -> leaderships.stopped(part.name(), token, now()));
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    /** Evaluates the rules and executes their decisions. Called on the rules thread. */
    public void evaluate(RecordSnapshot records, LeaseTiming timing) {
        leaderships.setTiming(timing);
        ClusterSnapshot snapshot =
                LeadershipStates.snapshot(records, context.snapshot().get());
        leaderships.leasesLost(context.snapshot().get().keys().freshness()::isLeaseLost);
        leadershipStates = snapshot.leadershipStates();
        leaderships.decide(snapshot, now(), context.wall().get()).forEach(this::execute);
        externallyStopped.forEach(name -> keptLeases.compute(
                name, (key, previous) -> leaderships.keptLease(key).orElse(null)));
        afterDecisions.forEach(this::isolated);
        afterDecisions.clear();
    }

    /**
     * Runs a step and reports its failure, so that a failing step does not discard or delay the steps of other
     * leaderships and jobs.
     */
    private void isolated(Runnable step) {
        threads.reportingFailures(Thread.currentThread().getName(), step).run();
    }

    private void execute(LeadershipDecision decision) {
        isolated(() -> dispatch(decision));
    }

    private void dispatch(LeadershipDecision decision) {
        if (decision instanceof LeadershipDecision.Lead lead) {
            Participation part = heldParticipations.computeIfAbsent(lead.name(), participations::get);
            if (part != null) {
                part.acquired(lead.token(), lead.untilNanos(), lead.holder());
            }
        } else if (decision instanceof LeadershipDecision.Stop stop) {
            Participation part = heldParticipations.remove(stop.name());
            if (part == null) {
                leaderships.stopped(stop.name(), stop.token(), now());
                submit(() -> {}); // triggers another evaluation
            } else {
                stopping.add(part);
                part.lost(stop.token());
                if (!stop.isResignation()) {
                    LOG.info("node={} no longer leads {}: {}", threads.node(), stop.name(), stop.why());
                    // Report an expired lease. Report the master leadership only if a task or driver on this node needs
                    // it, because every server is a candidate for master, even a server without such work.
                    if (part.hasWork() || !stop.name().equals(LeadershipStatus.MASTER)) {
                        leaderships.expiredSince(stop.name()).ifPresent(nanos -> losses.expired(stop.name(), nanos));
                    }
                }
            }
        } else if (decision instanceof LeadershipDecision.Write write) {
            context.store()
                    .submit(
                            LeadershipCommands.command(write),
                            write.timeout(),
                            outcome -> submit(() -> leaderships.written(write.number(), outcome, now())));
        }
    }

    /**
     * Closes the leaderships that have a stop timeout, runs the action, and then waits for their tasks. The tasks thus
     * stop while the action is running, so the two waits overlap.
     */
    public void finishAround(Runnable action) {
        finish(List.copyOf(awaited), action);
    }

    /**
     * Closes the leaderships that have a task, and waits for all tasks, including the tasks of leaderships that were
     * already closed.
     */
    public void finishTasks(Duration timeout) {
        finish(
                Stream.concat(participations.values().stream(), runningTasks.values().stream())
                        .distinct()
                        .filter(part -> part.prepareEndOfTasks(timeout))
                        .toList(),
                () -> {});
    }

    private static void finish(List<Participation> parts, Runnable action) {
        parts.forEach(Participation::close);
        action.run();
        try {
            for (Participation part : parts) {
                part.awaitEnd();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes all participations, which stops all leader tasks. */
    public void withdrawAll() {
        closed = List.copyOf(participations.values());
        closed.forEach(Participation::close);
    }

    public void beginClose() {
        callbacks.close();
        withdrawAll();
        drivers.close();
    }

    public void endClose() {
        closed.forEach(Participation::interruptListener);
    }

    /**
     * Returns the leaderships of a closing node whose tasks or listeners have not finished, except for a leadership
     * whose task triggered the shutdown.
     */
    public List<String> unfinished() {
        return stopping.stream()
                .filter(part -> !part.isWaitingForShutdown())
                .map(Participation::name)
                .distinct()
                .sorted()
                .toList();
    }
}
