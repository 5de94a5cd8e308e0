package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.CallbackPool;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.KeptLease;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.LeaseLosses;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.Attendance;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LeadershipStatus;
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
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Connects the leaderships and hooks of the application with the {@link LeadershipRules}, and executes their decisions. Thread-safe. */
public final class LeadershipController {

    private static final AsyncLogger LOG = AsyncLogger.of(LeadershipController.class);
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private final Threads threads;
    private final ControllerContext context;
    private final Map<String, Participation> participations = new ConcurrentHashMap<>();
    /** Leaderships whose work on this node is stopped by another process. */
    private final Set<String> externallyStopped = ConcurrentHashMap.newKeySet();

    /** The leases of those leaderships. */
    private final Map<String, KeptLease> keptLeases = new ConcurrentHashMap<>();

    /** The participations with a stop timeout, for which a closing node waits. */
    private final Set<Participation> awaited = ConcurrentHashMap.newKeySet();

    /** The threads of the running tasks, also of participations that are closed. */
    private final Map<Thread, Participation> runningTasks = new ConcurrentHashMap<>();

    private final CallbackPool callbacks;

    private final Drivers drivers;
    private final RuleThread thread;
    private final LeaseLosses.Listener losses;
    private volatile List<Participation> closed = List.of();
    private volatile SortedMap<String, LeadershipState> leadershipStates = Collections.emptySortedMap();

    // used by the thread of the rules only
    private final LeadershipRules leaderships;
    private final Map<String, Participation> heldParticipations = new HashMap<>();
    /** Tasks that run after the next evaluation of the rules. */
    private final List<Runnable> afterDecisions = new ArrayList<>();

    /** The thread that evaluates the rules. */
    public interface RuleThread {
        /** Starts it, unless it runs. Throws {@link IllegalStateException} if the node is closed. */
        void begin();

        /** Runs an action there, before the next evaluation. */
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
        NodeSnapshot snapshot = context.snapshot().get();
        return Optional.ofNullable(LeadershipStates.of(context.records().snapshot())
                        .leaderships()
                        .get(name))
                .filter(state -> snapshot.status().quorum())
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
            leaderships.fixLease(name);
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

    /** Returns the time until the lease of such a leadership may expire, also while its work stops for a handover; zero if it may have. */
    public Duration leaseRemaining(String name, long token) {
        KeptLease lease = keptLeases.get(name);
        return lease == null ? Duration.ZERO : lease.remaining(token, now());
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

    public Registration addHook(String name, String leadership, Driver driver) {
        Objects.requireNonNull(driver, "driver");
        begin(name);
        return drivers.add(name, leadership, driver);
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

    void setStopTimeout(Participation part, Duration time) {
        awaited.add(part);
        submit(() -> {
            leaderships.setStopTimeout(part.name(), time);
            awaited.removeIf(Participation::hasEnded);
        });
    }

    /** Gives more time to the tasks of a closed participation, whose stop may begin only with the next evaluation. */
    void extendStop(String name, Duration time) {
        submit(() -> afterDecisions.add(() -> leaderships.extendStop(name, time)));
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
    void stopped(String name, long token) {
        submit(() -> leaderships.stopped(name, token, now()));
    }

    private long now() {
        return context.nanos().getAsLong();
    }

    /** Evaluates the rules, on their thread. */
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

    /** A step that fails must not discard or delay those of other leaderships and jobs. */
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
                part.lost(stop.token());
                if (!stop.isResignation()) {
                    LOG.info("node={} no longer leads {}: {}", threads.node(), stop.name(), stop.why());
                    // Every server is a candidate for master, whether or not anything follows it.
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

    /** Closes the leaderships with a stop timeout, and waits for their tasks after the action, so that both take their time together. */
    public void finishAround(Runnable action) {
        finish(List.copyOf(awaited), action);
    }

    /** Closes the leaderships that have a task, and waits for all tasks, even if their leadership was closed before. */
    public void finishTasks(Duration stopTimeout) {
        finish(
                Stream.concat(participations.values().stream(), runningTasks.values().stream())
                        .distinct()
                        .filter(part -> part.prepareEndOfTasks(stopTimeout))
                        .toList(),
                () -> {});
    }

    private static void finish(List<Participation> stopping, Runnable action) {
        stopping.forEach(Participation::close);
        action.run();
        try {
            for (Participation part : stopping) {
                part.awaitEnd();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops all leader tasks. */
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

    /** Returns the leaderships of a closing node whose tasks or listeners have not ended, except for one that has caused the shutdown. */
    public List<String> unfinished() {
        return Stream.concat(closed.stream(), awaited.stream())
                .filter(part -> part.isStopping() && !part.isWaitingForShutdown())
                .map(Participation::name)
                .distinct()
                .sorted()
                .toList();
    }
}
