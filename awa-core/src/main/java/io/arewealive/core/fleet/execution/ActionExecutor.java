package io.arewealive.core.fleet.execution;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.registry.ActionRecords;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.kv.KvWrite;
import io.arewealive.show.FailureText;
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
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions that are assigned to this node. An action starts when this node reads in its record that it is the one to run it, and
 * each attempt starts once. Therefore a lost response has no effect, and a restarted process does not run an attempt again.
 */
public final class ActionExecutor implements AutoCloseable {

    private static final int MAX_RUNNING = 16;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_MESSAGE_LENGTH = 500;
    private static final Duration NEXT_PROBE_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 100;

    private final Threads threads;
    private final ControllerContext context;
    private final Function<String, Optional<ServiceDefinition>> definitions;
    private final ThreadPoolExecutor updateThread;
    private final ThreadPoolExecutor actionThreads;

    // guarded by this
    private final Map<Long, ActionAttempt> attempts = new HashMap<>();
    private final Set<Long> writing = new HashSet<>();

    /**
     * Creates an executor, which starts actions after {@link #snapshotChanged}.
     *
     * @param definitions returns the definition of a service or an instance on this node, by its key
     */
    public ActionExecutor(
            Threads threads, Function<String, Optional<ServiceDefinition>> definitions, ControllerContext context) {
        this.threads = threads;
        this.context = context;
        this.definitions = definitions;
        this.updateThread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_TIMEOUT.toSeconds(),
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                threads.factory("awa-action-executor-" + threads.node()),
                new ThreadPoolExecutor.DiscardPolicy()); // one queued update sees all changes
        updateThread.allowCoreThreadTimeOut(true);
        this.actionThreads = new ElasticExecutor(
                threads.factory("awa-action-" + threads.node()),
                MAX_RUNNING,
                Integer.MAX_VALUE); // contains only actions assigned to this node, hardly more than it can run
    }

    /** An attempt to run an action on this node, and its outcome. */
    private static final class ActionAttempt {
        private final int number;
        private Optional<Action> next = Optional.empty();
        private Optional<ClusterEventDraft> notice = Optional.empty();
        private boolean isOver;

        private ActionAttempt(int attempt) {
            this.number = attempt;
        }
    }

    /** Checks for actions to run. Returns immediately. Thread-safe. */
    public void snapshotChanged() {
        if (context.records().snapshot().hasAny(ActionRecords.ACTIONS)) {
            updateThread.execute(this::update);
        }
    }

    private synchronized void update() {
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
            } else if (attempts.size() < MAX_RUNNING) {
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
        threads.reportingFailures("the update of action " + action.id(), part).run();
    }

    /**
     * Writes that this node runs an action. For a change of a role, the write fails if another one in the group has been added, begun or
     * completed since the snapshot: two promotes that are each allowed alone must not both start.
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

    /** Starts this attempt unless this process has started it already. Once it has ended, submits its outcome until that is stored. */
    private void startOrComplete(Action action, RegistrySnapshot records) {
        ActionAttempt step = attempts.get(action.id());
        if (step == null || step.number != action.progress().attempt()) {
            var begins = new ActionAttempt(action.progress().attempt());
            attempts.put(action.id(), begins);
            actionThreads.execute(() -> run(action, begins));
        } else if (step.isOver) {
            if (step.next.isPresent()) {
                write(records, step.next.get(), step.notice.stream().toList());
            } else {
                finish(records, action, step.notice.stream().toList());
            }
        }
    }

    private void run(Action action, ActionAttempt step) {
        long began = context.nanos().getAsLong();
        Optional<String> problem = tryTo(action);
        synchronized (this) {
            step.next = problem.map(why -> action.failed(why, context.wall().get()));
            step.notice = Optional.of(step.next
                    .map(ActionEvents::failed)
                    .orElseGet(() -> ActionEvents.done(
                            action,
                            Units.format(Duration.ofMillis(
                                    Duration.ofNanos(context.nanos().getAsLong() - began)
                                            .toMillis())))));
            step.isOver = true;
        }
        updateThread.execute(this::update);
    }

    /** Returns the reason of a failure. */
    private Optional<String> tryTo(Action action) {
        String key = action.order().key();
        try {
            ServiceDefinition definition = definitions
                    .apply(key)
                    .orElseThrow(() -> new IllegalStateException(
                            "this node no longer knows " + action.order().name()));
            awaitCounterpart(action);
            new ActionSteps(definition, context).execute(action.order().type(), environment(action, definition));
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the node was stopped while it ran");
        } catch (Throwable e) { // thrown by the action
            return Optional.of(FailureText.of(e, MAX_MESSAGE_LENGTH));
        }
    }

    /**
     * Requires that the service which takes over is running. It may have been restarted a moment ago and not been probed since, so this
     * waits up to 15 s for the next probe.
     */
    private void awaitCounterpart(Action action) throws InterruptedException {
        if (action.order().type() != ActionType.DEMOTE
                || action.order().counterpart().isEmpty()) {
            return;
        }
        String other = action.order().counterpart().get();
        long deadline = context.nanos().getAsLong() + NEXT_PROBE_TIMEOUT.toNanos();
        while (!isRunning(action.order().level().key(other))) {
            if (context.nanos().getAsLong() - deadline > 0) {
                throw new IllegalStateException(
                        other + " is not running, so " + action.order().name() + " keeps its role");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean isRunning(String key) {
        RegistrySnapshot records = RegistrySnapshot.of(context.records().snapshot());
        return Optional.ofNullable(records.states().get(key))
                .flatMap(StoredRecord::record)
                .filter(ServiceRecord::responds)
                .isPresent();
    }

    private Map<String, String> environment(Action action, ServiceDefinition definition) {
        RegistrySnapshot records = RegistrySnapshot.of(context.records().snapshot());
        return Map.of(
                ShellAction.ACTION_VARIABLE,
                action.order().type().word(),
                "AWA_ACTION_ID",
                Long.toString(action.id()),
                "AWA_SERVICE",
                definition.name(),
                "AWA_HOST",
                definition.info().host(),
                "AWA_ROLE",
                records.desiredState(definition.key())
                        .role()
                        .orElse(definition.info().role()),
                "AWA_CLUSTER",
                definition.info().cluster());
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
        if (changes || !next.equals(desired)) { // the node that monitors it notices this write and probes it at once
            writes.add(records.desiredStateWrite(key, next));
        }
        // Last: a snapshot may end within a transaction, and must contain the action or the new role.
        writes.add(ActionRecords.ACTIONS.deleteAt(revision(records, action), ActionRecords.name(action.id())));
        submit(action.id(), writes, notices);
    }

    private void write(RegistrySnapshot records, Action next, List<ClusterEventDraft> notices) {
        submit(
                next.id(),
                List.of(ActionRecords.ACTIONS.writeAt(revision(records, next), ActionRecords.name(next.id()), next)),
                notices);
    }

    private static long revision(RegistrySnapshot records, Action action) {
        return Objects.requireNonNull(records.actions().get(action.id())).revision();
    }

    /** Submits writes unless others for the same action are in progress. The next update reads the outcome in the records. */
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

    /** Interrupts running actions. Other nodes treat their outcome as unknown. */
    @Override
    public void close() {
        updateThread.shutdownNow();
        actionThreads.shutdownNow();
    }
}
