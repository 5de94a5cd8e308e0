package io.arewealive.core.fleet.monitor;

import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.execution.ActionExecutor;
import io.arewealive.core.fleet.probe.SystemdUnits;
import io.arewealive.core.fleet.registry.ActionRecords;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.rules.FleetView;
import io.arewealive.core.fleet.rules.RepeatedDemotions;
import io.arewealive.core.fleet.rules.TargetController;
import io.arewealive.core.fleet.rules.TargetDecision;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Fault;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Feeds this node's target controllers with probe results and the cluster state, and executes their decisions. The loop
 * has no thread of its own: a single caller invokes {@link #step} when a step is due or a wake-up is requested. The
 * other methods are thread-safe.
 */
public final class MonitorLoop {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final ControllerContext context;
    private final Executor workers;
    private final Runnable wake;
    private final BiConsumer<String, Runnable> isolation;
    private final ProbeScheduler scheduler;
    private final Targets targets;
    private final Map<String, DefinitionSource> sources = new ConcurrentHashMap<>();
    private final Queue<Runnable> inbox = new ConcurrentLinkedQueue<>();
    private final Set<String> writing = ConcurrentHashMap.newKeySet();
    private final RepeatedDemotions demotions = new RepeatedDemotions();
    private long updateNanos;
    private Optional<ProberInputs> verified = Optional.empty();

    /**
     * The inputs of this node's {@link Prober} record. The record is rebuilt and compared only when they change,
     * because comparing a thousand services every second would be expensive.
     */
    private record ProberInputs(
            long revision, long changes, String name, Set<String> unreachable, Map<String, Fault> faults) {}

    /**
     * Creates the loop.
     *
     * @param workers run probes and the repair actions of checks
     * @param mayStop tests whether the named machine may stop without a request
     * @param wake requests a call of {@link #step} soon; may be called on any thread
     * @param isolation runs a named part of a step, so that a failure in one part does not abort the other parts
     */
    public MonitorLoop(
            ControllerContext context,
            Executor workers,
            Predicate<String> mayStop,
            Runnable wake,
            BiConsumer<String, Runnable> isolation) {
        this.context = context;
        this.workers = workers;
        this.wake = wake;
        this.isolation = isolation;
        this.scheduler = new ProbeScheduler(workers, context.nanos(), context.wall(), wake);
        this.targets = new Targets(
                definition -> new TargetController(definition, mayStop.test(definition.name())),
                target -> scheduler.setProbed(target, false));
        this.updateNanos = now();
    }

    public void add(ServiceDefinition definition) {
        post(() -> targets.addOwn(definition));
    }

    void remove(String key) {
        post(() -> targets.removeOwn(key));
    }

    public void addSource(String name, DefinitionSource source) {
        sources.put(name, source);
    }

    void removeSource(String name, DefinitionSource source) {
        sources.remove(name, source);
    }

    /** Returns the definition of a target by its key. */
    public Optional<ServiceDefinition> find(String key) {
        return targets.find(key).map(TargetController::definition);
    }

    /** Probes a target ahead of schedule, unless the target is known to be healthy. */
    void refresh(String key) {
        if (targets.find(key).isPresent()) {
            post(() -> targets.find(key)
                    .filter(target -> !target.confirmedCode().equals(Optional.of(StateCode.RUNNING)))
                    .ifPresent(scheduler::probeSoon));
        }
    }

    private void post(Runnable change) {
        inbox.add(change);
        wake.run();
    }

    /**
     * Runs one iteration of the loop. Returns the monotonic time at which the next call is due; empty if there is
     * nothing to monitor.
     */
    public OptionalLong step() {
        boolean isDue = !inbox.isEmpty() || now() - updateNanos >= 0;
        for (Runnable change = inbox.poll(); change != null; change = inbox.poll()) {
            change.run();
        }
        scheduler.collectResults();
        if (scheduler.takeNewResults() || isDue) {
            updateNanos = now() + INTERVAL_NANOS;
            if (update() && inbox.isEmpty()) {
                updateNanos = now();
                return OptionalLong.empty();
            }
        }
        return OptionalLong.of(Math.min(scheduler.startDue(), updateNanos));
    }

    /**
     * Refreshes the targets and executes the decisions of their controllers. Returns true if there is nothing to
     * monitor.
     *
     * <p>A node that cannot write to the store keeps monitoring its targets. The writes may be failing because the
     * node's disk is full, and a check's repair action may be needed to free disk space.
     */
    private boolean update() {
        NodeSnapshot snapshot = context.snapshot().get();
        // Read the records before the definitions, so that results for an outdated definition never overwrite a newer
        // record.
        RecordSnapshot all = context.records().snapshot();
        var view = new FleetView(all, snapshot, context.wall().get());
        if (view.isCurrent()) {
            sources.forEach((name, source) -> isolation.accept(
                    "the reading of definitions to monitor", () -> targets.follow(name, source.definitions(all))));
            targets.retainSources(sources.keySet());
        }
        boolean canWrite = view.isCurrent() && isProberStored(view);
        if (canWrite && isFirstProber(view)) {
            isolation.accept(
                    "the deletion of obsolete states",
                    () -> ObsoleteRecords.of(view, all).forEach(this::write));
        }
        for (TargetController target : targets.all()) {
            if (canWrite) {
                scheduler.setProbed(target, target.assign(view));
            }
            if (scheduler.isProbed(target)) {
                isolation.accept("the monitoring of " + target.definition().key(), () -> {
                    for (TargetDecision decision :
                            target.decide(view, targets.dependencyOf(target.definition()), canWrite, now())) {
                        execute(target, decision, view, all);
                    }
                });
            }
        }
        if (canWrite && all.isComplete()) {
            isolation.accept("the demotion of replaced primaries", () -> demoteAgain(view, all));
        }
        RegistrySnapshot records = view.records();
        return canWrite
                && targets.all().isEmpty()
                && (records.states().isEmpty() || !records.probers().isEmpty());
    }

    /**
     * Returns true if this node's {@link Prober} record, which lists what the node monitors, is up to date. Otherwise,
     * submits a write that updates the record, and returns false.
     */
    private boolean isProberStored(FleetView view) {
        String id = view.status().viewerId().toString();
        SortedSet<String> unreachable = targets.unreachable();
        Optional<StoredRecord<Prober>> record =
                Optional.ofNullable(view.records().probers().get(id));
        var inputs = new ProberInputs(
                record.map(StoredRecord::revision).orElse(0L),
                targets.changes(),
                view.status().viewer(),
                unreachable,
                targets.faults());
        if (verified.equals(Optional.of(inputs))) {
            return true;
        }
        Optional<Prober> stored = record.flatMap(StoredRecord::record);
        Prober current =
                targets.describe(view.status(), stored.map(Prober::since).orElse(view.now()), unreachable);
        Optional<Prober> wanted =
                Optional.of(current).filter(each -> !each.services().isEmpty());
        if (wanted.equals(stored)) {
            verified = Optional.of(inputs);
            return true;
        }
        String key = ServiceRecords.PROBERS.key(id);
        List<KvWrite> renames = stored.map(Prober::name)
                .filter(previous -> !previous.equals(current.name()))
                .map(previous -> RenamedChecks.writes(view.records(), previous, current.name()))
                .orElse(List.of());
        if (!renames.isEmpty()) {
            write(key, new Change(renames, List.of()));
            return false;
        }
        write(
                key,
                new Change(
                        wanted.isEmpty()
                                ? new KvWrite.Unset(key)
                                : new KvWrite.Set(key, ServiceRecords.PROBERS.write(current), 0)));
        return false;
    }

    /** Returns true if this node deletes the obsolete records. Any node does so while no prober is online. */
    private static boolean isFirstProber(FleetView view) {
        return view.available().isEmpty()
                || view.available().stream()
                        .map(Prober::node)
                        .min(Comparator.naturalOrder())
                        .equals(Optional.of(view.status().viewerId()));
    }

    private void execute(TargetController target, TargetDecision decision, FleetView view, RecordSnapshot all) {
        String key = target.definition().key();
        RegistrySnapshot records = view.records();
        if (decision instanceof TargetDecision.Store store) {
            KvWrite write = ServiceRecords.STATES.writeAt(
                    records.stateRevision(key), key, store.change().record());
            write(
                    key,
                    new Change(List.of(write), store.change().notice().stream().toList()));
        } else if (decision instanceof TargetDecision.EndStop) {
            write(
                    ServiceRecords.DESIRED_STATES.key(key),
                    new Change(records.desiredStateWrite(
                            key, records.desiredState(key).stopped(false))));
        } else if (decision instanceof TargetDecision.Restart restart) {
            if (all.isComplete() && hasRoomForAction(view)) {
                // Submit one restart at a time, because each restart takes the next action id. write() allows one
                // pending write per key, so all restarts pass the same key.
                write(ActionRecords.LAST_ID.key(""), restart(target.definition(), restart.record(), view, all));
            }
        } else if (decision instanceof TargetDecision.RunAction run) {
            runAction(target, run.cause());
        } else if (decision instanceof TargetDecision.AskSystemd) {
            askSystemd(target);
        } else if (decision instanceof TargetDecision.ProbeSoon soon) {
            scheduler.probeSoon(soon.target());
        } else if (decision instanceof TargetDecision.ProbeAgain) {
            scheduler.probeNow(target);
        }
    }

    private static boolean hasRoomForAction(FleetView view) {
        return view.actions().actions().values().stream()
                        .filter(action -> action.is(ActionState.RUNNING))
                        .flatMap(action -> action.progress().assignment().stream())
                        .filter(turn -> turn.node().equals(view.status().viewerId()))
                        .count()
                < ActionExecutor.MAX_RUNNING;
    }

    /** Returns the change that queues an automatic restart on this node. */
    private Change restart(ServiceDefinition service, RestartRecord record, FleetView view, RecordSnapshot all) {
        String key = service.key();
        Action action = Action.repair(ActionRecords.lastId(all) + 1, service.name(), self(view), view.now());
        KvWrite history = ServiceRecords.RESTARTS.writeAt(all.revision(ServiceRecords.RESTARTS, key), key, record);
        return queue(action, record.reason(), List.of(history), all);
    }

    private void demoteAgain(FleetView view, RecordSnapshot all) {
        demotions.takeDue(view, now()).filter(any -> hasRoomForAction(view)).ifPresent(order -> {
            Action action = Action.automatic(ActionRecords.lastId(all) + 1, order, "AWA", self(view), view.now());
            String failure =
                    "it runs as a second primary beside " + order.counterpart().orElseThrow();
            write(ActionRecords.LAST_ID.key(""), queue(action, failure, List.of(), all));
        });
    }

    private Assignment self(FleetView view) {
        return new Assignment(view.status().viewerId(), view.status().viewer(), context.incarnation());
    }

    /**
     * Returns the change that queues a repair. The write fails if an action has been requested or the desired state has
     * changed since the snapshot. Actions that are requested later wait for this repair.
     */
    private static Change queue(Action repair, String failure, List<KvWrite> others, RecordSnapshot all) {
        String key = repair.order().key();
        List<KvWrite> writes = new ArrayList<>();
        writes.add(new KvWrite.RequireRevision(
                ServiceRecords.DESIRED_STATES.key(key), RegistrySnapshot.of(all).desiredRevision(key)));
        writes.addAll(others);
        writes.add(ActionRecords.ACTIONS.writeAt(0, ActionRecords.name(repair.id()), repair));
        writes.add(ActionRecords.LAST_ID.writeAt(all.revision(ActionRecords.LAST_ID, ""), "", repair.id()));
        return new Change(writes, List.of(ActionEvents.repairBegins(repair, failure)));
    }

    private void askSystemd(TargetController target) {
        var unused = SystemdUnits.query(target.definition().handling().units().orElseThrow(), workers)
                .thenAccept(state -> post(() -> target.unitsObserved(state, now())));
    }

    private void runAction(TargetController target, Observation cause) {
        Consumer<CheckRepair.Result> then = result -> post(() -> {
            if (target.actionEnded(cause, result, now())) {
                scheduler.probeNow(target);
            }
        });
        try {
            workers.execute(() ->
                    then.accept(tryTo(target.definition().handling().action().orElseThrow(), cause)));
        } catch (RejectedExecutionException e) {
            then.accept(new CheckRepair.Result(CheckRepair.Outcome.NOT_RUN, "not run: too many probes hang"));
        }
    }

    private static CheckRepair.Result tryTo(CheckRepair action, Observation cause) {
        try {
            return action.run(cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new CheckRepair.Result(CheckRepair.Outcome.FAILED, "the node was stopped while it ran");
        } catch (RuntimeException | Error e) { // the controller must always be told that the action has finished
            return new CheckRepair.Result(CheckRepair.Outcome.FAILED, ForeignText.masked(e.toString()));
        }
    }

    /** Submits a write unless one for the same key is in progress. The next update sees its outcome. */
    private void write(String key, Change change) {
        if (writing.add(key)) {
            Command command = change.events().isEmpty() && change.writes().size() == 1
                    ? new Command.Write(change.writes().get(0))
                    : change.firstTransaction();
            context.store().submit(command, WRITE_TIMEOUT, outcome -> writing.remove(key));
        }
    }

    private long now() {
        return context.nanos().getAsLong();
    }
}
