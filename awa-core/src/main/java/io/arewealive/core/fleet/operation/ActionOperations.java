package io.arewealive.core.fleet.operation;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.action.ActionProgress;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.registry.ActionRecords;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RecordUpdates.Computed;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * Adds actions to the queue, and removes or retries them. The methods throw a {@link RejectedException} if the
 * operation is not possible.
 *
 * @param context the node that executes the operations
 */
public record ActionOperations(OperationContext context) {

    /** The maximum number of actions in the queue. */
    static final int MAX_ACTIONS = 900; // small enough that all actions and the last-id record fit into one write

    /** Returns the queued actions. */
    public ActionsSnapshot queued() {
        return context.actions();
    }

    /** Returns whether there is a service or an instance with this key. */
    public boolean isKnown(String key) {
        return context.registry().isKnown(key);
    }

    /** Adds actions, and returns them as they are stored. */
    public List<Action> add(List<ActionRequest> requests) {
        Instant now = context.clock().get();
        ClusterStatus status = context.status().get();
        return context.updates().compute(records -> {
            SortedMap<Long, StoredRecord<Action>> queued = queued(records);
            if (queued.size() + requests.size() > MAX_ACTIONS) {
                throw new RejectedException(wording -> queued.size() + " actions are in the queue, and the maximum is "
                        + MAX_ACTIONS + "; see " + wording.name(Remedies.listActions()) + " and "
                        + wording.name(Remedies.clearActions()));
            }
            MasterRules rules =
                    RegistrySnapshot.of(records).actionsSnapshot(status, now).masterRules();
            // This check is race-free: if another master switch is queued concurrently, the conditional write of
            // LAST_ID below fails.
            requests.stream()
                    .map(ActionRequest::order)
                    .filter(order -> order.type() == ActionType.PROMOTE
                            && order.counterpart().isPresent())
                    .forEach(order -> rejectIf(rules.switchRefusal(order.key())));
            long lastId = ActionRecords.lastId(records);
            List<Action> added = new ArrayList<>();
            for (ActionRequest request : requests) {
                long id = lastId + added.size() + 1;
                added.add(new Action(
                        id,
                        request.order(),
                        request.when(),
                        request.follows() ? OptionalLong.of(id - 1) : predecessor(request, queued.values(), added),
                        request.options(),
                        context.author(),
                        initialProgress(request, rules.actions(), now)));
            }
            List<KvWrite> writes = new ArrayList<>();
            added.forEach(
                    action -> writes.add(ActionRecords.ACTIONS.writeAt(0, ActionRecords.name(action.id()), action)));
            writes.addAll(replaced(added, queued));
            // Write LAST_ID after the actions, because a snapshot may contain only the first part of a transaction.
            // This order ensures that a snapshot with the new id also contains the new actions.
            writes.add(ActionRecords.LAST_ID.writeAt(
                    records.revision(ActionRecords.LAST_ID, ""), "", lastId + added.size()));
            return new Computed<>(
                    List.copyOf(added), new Change(writes, List.of(ActionEvents.requested(context.author(), added))));
        });
    }

    static void rejectIf(Optional<MasterRules.Objection> objection) {
        objection.ifPresent(found -> {
            throw new RejectedException(
                    wording -> found.reason() + "; " + found.remedy().in(wording));
        });
    }

    /**
     * Returns the initial progress of a new action. If the queue has a failed action with the same type and target (an
     * equal {@link ActionOrder}), the new action starts as a retry of the failed action.
     */
    private static ActionProgress initialProgress(ActionRequest request, Collection<Action> queued, Instant now) {
        return queued.stream()
                .filter(action -> action.isStuck() && action.order().equals(request.order()))
                .findFirst()
                .map(stuck -> stuck.retried(now).progress())
                .orElseGet(() -> ActionProgress.initial(now));
    }

    /**
     * Returns the id of the action that a new action must wait for. An action with a start condition waits for the
     * latest action that has the same condition. An action without a start condition waits for the latest action on the
     * same target that has no condition either.
     */
    private static OptionalLong predecessor(
            ActionRequest request, Collection<StoredRecord<Action>> queued, List<Action> added) {
        List<Action> all = new ArrayList<>();
        queued.forEach(
                stored -> stored.record().filter(action -> !action.isStuck()).ifPresent(all::add));
        all.addAll(added);
        return all.stream()
                .filter(action -> action.when().equals(request.when())
                        && (request.when().isPresent()
                                || action.order().key().equals(request.order().key())))
                .mapToLong(Action::id)
                .max();
    }

    /**
     * Returns the writes that delete replaced actions. A new action replaces a failed action that has the same type and
     * target (an equal {@link ActionOrder}). The failed action is kept if other actions wait for it.
     */
    private static List<KvWrite> replaced(List<Action> added, SortedMap<Long, StoredRecord<Action>> queued) {
        List<KvWrite> writes = new ArrayList<>();
        queued.forEach((id, stored) -> {
            boolean isRepeated = stored.record()
                    .filter(Action::isStuck)
                    .filter(stuck ->
                            added.stream().anyMatch(action -> action.order().equals(stuck.order())))
                    .isPresent();
            if (isRepeated && followers(id, queued).isEmpty()) {
                writes.add(delete(id, stored));
            }
        });
        return writes;
    }

    private static List<Long> followers(long id, SortedMap<Long, StoredRecord<Action>> queued) {
        return queued.entrySet().stream()
                .filter(each -> each.getValue()
                        .record()
                        .filter(action -> action.after().equals(OptionalLong.of(id)))
                        .isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Queues a failed action again, with its attempt count reset. */
    public Action retry(long id) {
        Instant now = context.clock().get();
        return change(id, "retries", (action, queued) -> {
            if (!action.isStuck()) {
                throw new RejectedException(wording -> "action " + id + " has not failed; "
                        + wording.name(Remedies.listActions()) + " shows its state");
            }
            long revision = Optional.ofNullable(queued.get(id))
                    .map(StoredRecord::revision)
                    .orElse(0L);
            return List.of(ActionRecords.ACTIONS.writeAt(revision, ActionRecords.name(id), action.retried(now)));
        });
    }

    /**
     * Removes an action. Any actions that were waiting for the removed action can then continue.
     *
     * <p>By removing a failed demote action, the operator confirms that the service is no longer a master. The
     * service's role is therefore set to slave.
     */
    public Action forget(long id) {
        return change(id, "continues without", (action, queued) -> {
            if (action.order().type() != ActionType.DEMOTE || !action.isStuck()) {
                return List.of(remove(id, queued));
            }
            RegistrySnapshot registry = context.registry();
            String key = action.order().key();
            return List.of(
                    registry.desiredStateWrite(key, registry.desiredState(key).withRole(ServiceInfo.SLAVE)),
                    remove(id, queued));
        });
    }

    /** Removes an action and all actions that wait for it. */
    public Action cancel(long id) {
        return change(id, "cancels", (action, queued) -> {
            List<KvWrite> writes = new ArrayList<>();
            List<Long> open = new ArrayList<>(List.of(id));
            while (!open.isEmpty()) {
                long next = open.remove(0);
                writes.add(remove(next, queued));
                open.addAll(followers(next, queued));
            }
            return writes;
        });
    }

    private static KvWrite remove(long id, SortedMap<Long, StoredRecord<Action>> queued) {
        StoredRecord<Action> stored = queued.get(id);
        if (stored == null || isRunning(stored)) {
            throw new RejectedException("action " + id + " is running and cannot be removed");
        }
        return delete(id, stored);
    }

    private static boolean isRunning(StoredRecord<Action> stored) {
        return stored.record().filter(action -> action.is(ActionState.RUNNING)).isPresent();
    }

    private static KvWrite delete(long id, StoredRecord<Action> stored) {
        return ActionRecords.ACTIONS.deleteAt(stored.revision(), ActionRecords.name(id));
    }

    /** Determines the writes that change an action. */
    private interface ActionChange {
        List<KvWrite> writes(Action action, SortedMap<Long, StoredRecord<Action>> queued);
    }

    private Action change(long id, String event, ActionChange change) {
        return context.updates().compute(records -> {
            SortedMap<Long, StoredRecord<Action>> queued = queued(records);
            Action action = Optional.ofNullable(queued.get(id))
                    .flatMap(StoredRecord::record)
                    .orElseThrow(() -> new RejectedException(
                            wording -> "there is no action " + id + "; it has completed or was removed. "
                                    + wording.name(Remedies.listActions()) + " shows all"));
            return new Computed<>(
                    action,
                    new Change(
                            change.writes(action, queued),
                            event(
                                    action.order().name(),
                                    event + " action " + id + ": "
                                            + action.order().text())));
        });
    }

    /** Removes all actions that are not running, and returns their number. */
    public int clear() {
        return context.updates().compute(records -> {
            List<KvWrite> writes = new ArrayList<>();
            queued(records).forEach((id, stored) -> {
                if (!isRunning(stored)) {
                    writes.add(delete(id, stored));
                }
            });
            return new Computed<>(
                    writes.size(), new Change(writes, event("actions", "cancels all " + writes.size() + " that wait")));
        });
    }

    private List<ClusterEventDraft> event(String subject, String what) {
        return List.of(ActionEvents.queueChanged(context.author(), subject, what));
    }

    private static SortedMap<Long, StoredRecord<Action>> queued(RecordSnapshot records) {
        return RegistrySnapshot.of(records).actions();
    }
}
