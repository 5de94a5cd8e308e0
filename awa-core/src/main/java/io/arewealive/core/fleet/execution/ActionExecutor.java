package io.arewealive.core.fleet.execution;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.action.ActionSteps;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.CommandEnvironment;
import io.arewealive.core.fleet.action.RedisStartRules;
import io.arewealive.core.fleet.action.Step;
import io.arewealive.core.fleet.action.SuccessorCheck;
import io.arewealive.core.fleet.probe.Background;
import io.arewealive.core.fleet.registry.ActionRecords;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.rules.DemotionRules;
import io.arewealive.core.fleet.rules.FleetView;
import io.arewealive.core.fleet.rules.RepairRules;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions that are assigned to this node.
 *
 * <p>An action starts when this node sees its own assignment in the action's record, and each attempt starts only once.
 * Therefore, a lost response to a write is harmless, and a restarted process does not repeat an attempt.
 */
public final class ActionExecutor {

    public static final int MAX_RUNNING = 16;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final ControllerContext context;
    private final Function<String, Optional<ServiceDefinition>> definitions;
    private final Background background;
    private final BiConsumer<String, Runnable> isolation;
    private final AtomicBoolean isUpdateDue = new AtomicBoolean();

    // guarded by this
    private final Map<Long, ActionAttempt> attempts = new HashMap<>();
    private final Set<Long> writing = new HashSet<>();

    /**
     * The keys of the targets on which this node is executing the steps of an action. If the other nodes have declared
     * this node lost, the steps may still be running here although the cluster no longer counts the action as running.
     */
    private final Set<String> busy = new HashSet<>();

    /**
     * Creates an executor, which starts actions after {@link #snapshotChanged}.
     *
     * @param definitions returns the definition of a service or an instance on this node, by its key
     * @param isolation runs a named part of an update, so that a failure in one part does not abort the other parts
     */
    public ActionExecutor(
            ControllerContext context,
            Function<String, Optional<ServiceDefinition>> definitions,
            Background background,
            BiConsumer<String, Runnable> isolation) {
        this.context = context;
        this.definitions = definitions;
        this.background = background;
        this.isolation = isolation;
    }

    /** An attempt to run an action on this node, and its outcome. */
    private static final class ActionAttempt {
        private final int number;
        private Optional<Action> next = Optional.empty();
        private Optional<ClusterEventDraft> notice = Optional.empty();
        private boolean isOver;
        private volatile boolean hasRunCommand;
        private volatile Optional<String> caveat = Optional.empty();

        private ActionAttempt(int attempt) {
            this.number = attempt;
        }
    }

    /** Checks for actions to run. Returns immediately. Thread-safe. */
    public void snapshotChanged() {
        if (context.records().snapshot().hasAny(ActionRecords.ACTIONS)) {
            requestUpdate();
        }
    }

    private void requestUpdate() {
        if (!isUpdateDue.getAndSet(true)) { // schedule at most one update, which will see all changes
            Runnable unused = background.after(Duration.ZERO, this::update);
        }
    }

    private synchronized void update() {
        isUpdateDue.set(false);
        NodeSnapshot snapshot = context.snapshot().get();
        ClusterStatus status = snapshot.status();
        RecordSnapshot all = context.records().snapshot();
        if (!snapshot.joined() || !status.quorum() || !all.isComplete()) {
            return;
        }
        RegistrySnapshot records = RegistrySnapshot.of(all);
        ActionsSnapshot actions = records.actionsSnapshot(status, context.wall().get());
        var self = new Assignment(status.viewerId(), status.viewer(), context.incarnation());
        attempts.keySet().removeIf(id -> !isMine(actions.actions().get(id), self));
        for (Action next : actions.next(self)) {
            if (!next.is(ActionState.RUNNING)) {
                isolated(
                        next,
                        () -> write(records, next, next.isStuck() ? List.of(ActionEvents.failed(next)) : List.of()));
            } else if (attempts.size() < MAX_RUNNING
                    && !busy.contains(next.order().key())) {
                isolated(next, () -> claim(all, actions, next));
            }
        }
        actions.actions().forEach((id, action) -> {
            if (isMine(action, self)) {
                isolated(action, () -> startOrComplete(action, records));
            }
        });
    }

    /** Runs the update of one action. Its failure is shown in the status, and the other actions continue. */
    private void isolated(Action action, Runnable part) {
        isolation.accept("the update of action " + action.id(), part);
    }

    /**
     * Claims an action by recording this node as the node that runs the action.
     *
     * <p>The claim of a role change (a promote or demote action) is conditional. The claim fails if another role change
     * in the same group has been added, started or completed since the snapshot. Without this condition, two promote
     * actions could both start, because each action is allowed when considered alone.
     */
    private void claim(RecordSnapshot all, ActionsSnapshot actions, Action started) {
        List<KvWrite> writes = new ArrayList<>();
        String name = ActionRecords.name(started.id());
        writes.add(ActionRecords.ACTIONS.writeAt(all.revision(ActionRecords.ACTIONS, name), name, started));
        if (started.order().type().role().isPresent()) {
            writes.add(unchanged(all, ActionRecords.LAST_ID, ""));
            for (Action other :
                    actions.masterRules().roleChanges(started.order().key())) {
                if (other.id() != started.id()) {
                    writes.add(unchanged(all, ActionRecords.ACTIONS, ActionRecords.name(other.id())));
                }
            }
        }
        submit(started.id(), writes, List.of());
    }

    private static KvWrite unchanged(RecordSnapshot all, RecordType<?> type, String name) {
        return new KvWrite.RequireRevision(type.key(name), all.revision(type, name));
    }

    private static boolean isMine(@Nullable Action action, Assignment self) {
        return action != null
                && action.is(ActionState.RUNNING)
                && action.progress().assignment().filter(self::equals).isPresent();
    }

    /**
     * Starts the action's current attempt, unless this process has already started the attempt. Once the attempt has
     * finished, each call of this method submits the attempt's outcome to the store, until a write succeeds.
     */
    private void startOrComplete(Action action, RegistrySnapshot records) {
        ActionAttempt step = attempts.get(action.id());
        if (step == null || step.number != action.progress().attempt()) {
            if (!busy.add(action.order().key())) {
                return;
            }
            var begins = new ActionAttempt(action.progress().attempt());
            attempts.put(action.id(), begins);
            run(action, begins, records);
        } else if (step.isOver) {
            if (step.next.isPresent()) {
                write(records, step.next.get(), step.notice.stream().toList());
            } else {
                finish(records, action, step.notice.stream().toList());
            }
        }
    }

    private void run(Action action, ActionAttempt step, RegistrySnapshot records) {
        long began = context.nanos().getAsLong();
        // Start the action inside thenCompose, so that an exception completes the future. The attempt then fails
        // normally, and its target is no longer marked as busy.
        var unused = CompletableFuture.completedFuture(action.order().key())
                .thenCompose(key -> definitions
                        .apply(key)
                        .map(definition -> start(action, step, definition, records))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.of(
                                "this node no longer knows " + action.order().name()))))
                .exceptionally(failure -> Optional.of("it has not begun: " + failure.getMessage()))
                .thenAccept(problem -> ended(action, step, problem, began));
    }

    private CompletableFuture<Optional<String>> start(
            Action action, ActionAttempt step, ServiceDefinition definition, RegistrySnapshot records) {
        Map<String, String> environment = CommandEnvironment.of(
                action,
                definition,
                records.desiredState(definition.key())
                        .role()
                        .orElse(definition.info().role()));
        boolean isDemoted = definition.info().role().equals(ServiceInfo.MASTER)
                && records.desiredState(definition.key()).role().equals(Optional.of(ServiceInfo.SLAVE));
        var steps = new ActionSteps(definition, isDemoted);
        Step first;
        if (!action.options().isRepair()) {

            first = action.progress().problem().isPresent() ? steps.ofRetry(action.order()) : steps.of(action.order());
            if (action.order().type() == ActionType.DEMOTE
                    && action.order().counterpart().isPresent()) {
                var check = new SuccessorCheck(
                        action,
                        revision(records, action),
                        () -> view().actions(),
                        definition.actionTimeout(),
                        why -> step.caveat = Optional.of(why));
                first = check.before(first, context.nanos().getAsLong());
            } else if (action.order().type().expectsRunning()
                    && !action.options().skipsReplicationCheck()) {
                first = new RedisStartRules(view().actions()).before(first, definition.key());
            }
        } else if (action.order().type() == ActionType.DEMOTE) {
            first = Step.interruptible(
                    DemotionRules.before(
                            steps.of(action.order()), action.order(), revision(records, action), this::view),
                    () -> reasonToYield(action));
        } else {
            first = new RepairRules(view())
                    .forbidQueuedRestart(definition.key())
                    .map(why -> Step.failed("it has not begun: " + why))
                    .orElseGet(() -> Step.interruptible(steps.ofRepair(), () -> reasonToYield(action)));
        }
        StepRunner.Commands commands = type -> {
            if (action.options().isRepair() && !isStillStored(action)) {
                // Abort the repair, because its action is no longer stored. The cluster has stopped waiting for the
                // repair, and other actions may have been requested in the meantime.
                throw new IllegalStateException("its node has lost contact with the cluster");
            }
            ServiceAction command = definition.actions().get(type.word());
            if (command == null) {
                throw new IllegalStateException("this node can no longer " + type.word() + " it");
            }
            Map<String, String> variables = new TreeMap<>(environment);
            variables.put(ShellAction.ACTION_VARIABLE, type.word());
            if (type.role().isPresent()) {
                variables.putAll(CommandEnvironment.ofRoleChange(action, definition, view().actions()));
            }
            step.hasRunCommand = true;
            command.run(variables);
        };
        return new StepRunner(
                        background,
                        context,
                        definition.probe(),
                        definition.service().timeout(),
                        commands)
                .start(first);
    }

    private Optional<String> reasonToYield(Action repair) {
        return view().actions()
                .requestBehind(repair)
                .map(request -> "it stopped waiting, because action " + request.id() + " was requested");
    }

    private FleetView view() {
        return new FleetView(
                context.records().snapshot(),
                context.snapshot().get(),
                context.wall().get());
    }

    private void ended(Action action, ActionAttempt step, Optional<String> problem, long began) {
        synchronized (this) {
            step.next = problem.map(why -> action.failed(why, context.wall().get()));
            step.notice = Optional.of(step.next
                    .map(ActionEvents::failed)
                    .orElseGet(() -> ActionEvents.done(
                            action,
                            step.caveat,
                            Units.format(Duration.ofMillis(
                                    Duration.ofNanos(context.nanos().getAsLong() - began)
                                            .toMillis())))));
            step.isOver = true;
            busy.remove(action.order().key());
        }
        requestUpdate();
    }

    private boolean isStillStored(Action action) {
        return context.hasQuorum()
                && context.records()
                        .snapshot()
                        .find(ActionRecords.ACTIONS, ActionRecords.name(action.id()))
                        .equals(Optional.of(action));
    }

    /** Deletes a completed action, publishes an event, and updates the desired state of its target. */
    private void finish(RegistrySnapshot records, Action action, List<ClusterEventDraft> notices) {
        List<KvWrite> writes = new ArrayList<>();
        String key = action.order().key();
        DesiredServiceState desired = records.desiredState(key);
        DesiredServiceState next = desired;
        boolean changes =
                action.order().type().expectsRunning() || action.order().type().expectsStopped();
        if (changes) {
            next = desired.stopped(action.order().type().expectsStopped());
        }
        next = action.order().type().role().map(next::withRole).orElse(next);
        // If the action has started, stopped or repaired the target, write the desired state even if it is unchanged.
        // The new revision makes the monitoring node probe at once.
        if (changes || action.options().isRepair() || !next.equals(desired)) {
            writes.add(records.desiredStateWrite(key, next));
        }
        if (next.stopped() && records.restarts(key).isPresent()) {
            // Clear the history of automatic restarts. Otherwise, the warning about these restarts would reappear when
            // the service is started again.
            writes.add(new KvWrite.Unset(ServiceRecords.RESTARTS.key(key)));
        }
        // Delete the action last, because a snapshot may contain only the first part of a transaction. This order
        // ensures that a snapshot without the action already has the service's new role.
        writes.add(ActionRecords.ACTIONS.deleteAt(revision(records, action), ActionRecords.name(action.id())));
        submit(action.id(), writes, notices);
    }

    private void write(RegistrySnapshot records, Action next, List<ClusterEventDraft> notices) {
        String name = ActionRecords.name(next.id());
        long revision = revision(records, next);
        if (!next.options().isRepair() || !next.isStuck()) {
            submit(next.id(), List.of(ActionRecords.ACTIONS.writeAt(revision, name, next)), notices);
            return;
        }
        String key = next.order().key();
        List<KvWrite> writes = new ArrayList<>();
        ActionAttempt attempt = attempts.get(next.id());
        boolean isOnlyRestart = next.order().type() == ActionType.RESTART
                && records.restarts(key)
                        .filter(each -> each.series().count() == 1)
                        .isPresent();
        if (attempt != null && attempt.isOver && !attempt.hasRunCommand && isOnlyRestart) {
            // The repair failed before any command ran, so delete the record of a restart that never happened.
            writes.add(new KvWrite.Unset(ServiceRecords.RESTARTS.key(key)));
        }
        writes.add(ActionRecords.ACTIONS.deleteAt(revision, name));
        submit(next.id(), writes, notices);
    }

    private static long revision(RegistrySnapshot records, Action action) {
        return Objects.requireNonNull(records.actions().get(action.id())).revision();
    }

    /**
     * Submits the writes, unless another write for the same action is in progress. The next update reads the outcome
     * from the records.
     */
    private void submit(long id, List<KvWrite> writes, List<ClusterEventDraft> notices) {
        if (writing.add(id)) {
            var all = new KvWrite.All(writes);
            context.store()
                    .submit(
                            notices.isEmpty() ? new Command.Write(all) : new Command.WriteAndPublish(all, notices),
                            WRITE_TIMEOUT,
                            outcome -> written(id));
        }
    }

    private synchronized void written(long id) {
        writing.remove(id);
    }
}
