package io.arewealive.core.simulation;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionCondition;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionProgress;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.registry.ActionRecords;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Requests stops, starts, changes of the primary and maintenance at random times, and resolves actions that went wrong as the manual says. */
final class FleetOperator {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final FleetWorld world;

    FleetOperator(FleetWorld world) {
        this.world = world;
    }

    void act(NodeProcess process) {
        RecordSnapshot all = process.context.records().snapshot();
        RegistrySnapshot records = RegistrySnapshot.of(all);
        SimDaemon daemon = world.anyOf(world.daemons);
        if (!all.isComplete() || resolveOne(process, records)) {
            return;
        }
        DesiredServiceState desired = records.desiredState(daemon.key());
        switch (world.random.nextInt(4)) {
            case 0 -> {
                if (daemon.isDatabase()) {
                    if (!daemon.isPrimary) {
                        world.maybeDisconnect(daemon);
                    }
                    changePrimary(process, all, daemon);
                } else {
                    request(process, all, order(desired.stopped() ? ActionType.START : ActionType.STOP, daemon));
                }
            }
            case 1 -> {
                var window =
                        new ResourceMaintenance(process.context.wall().get().plus(Duration.ofDays(1)), "");
                write(
                        process,
                        records.desiredStateWrite(
                                daemon.key(),
                                desired.withMaintenance(Optional.of(window)
                                        .filter(any -> desired.maintenance().isEmpty()))));
            }
            case 2 ->
                request(process, all, order(daemon.isDatabase() ? ActionType.PROMOTE : ActionType.RESTART, daemon));
            default -> {
                if (!daemon.isDatabase() && world.random.nextInt(3) == 0) {
                    var failure = new ActionCondition(
                            Level.SERVICES, daemon.host, StateCode.SILENT.text(), Optional.of(daemon.name));
                    request(process, all, Optional.of(failure), order(ActionType.STOP, daemon));
                }
            }
        }
    }

    private void changePrimary(NodeProcess process, RecordSnapshot all, SimDaemon successor) {
        MasterRules rules = RegistrySnapshot.of(all)
                .actionsSnapshot(
                        process.host.snapshot().status(), process.context.wall().get())
                .masterRules();
        world.daemons.stream()
                .filter(each -> rules.isMaster(each.key()) && !each.equals(successor))
                .filter(any -> rules.switchRefusal(successor.key()).isEmpty())
                .findFirst()
                .ifPresent(master -> request(
                        process,
                        all,
                        new ActionOrder(Level.SERVICES, ActionType.DEMOTE, master.name, Optional.of(successor.name)),
                        new ActionOrder(Level.SERVICES, ActionType.PROMOTE, successor.name, Optional.of(master.name))));
    }

    private static ActionOrder order(ActionType type, SimDaemon daemon) {
        return new ActionOrder(Level.SERVICES, type, daemon.name);
    }

    private static void request(NodeProcess process, RecordSnapshot all, ActionOrder... orders) {
        request(process, all, Optional.empty(), orders);
    }

    /** Each further action waits for the one before it. */
    private static void request(
            NodeProcess process, RecordSnapshot all, Optional<ActionCondition> when, ActionOrder... orders) {
        List<KvWrite> writes = new ArrayList<>();
        long id = ActionRecords.lastId(all);
        for (ActionOrder order : orders) {
            OptionalLong after = writes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(id);
            var action = new Action(
                    ++id,
                    order,
                    when,
                    after,
                    ActionOptions.DEFAULT,
                    "operator",
                    ActionProgress.initial(process.context.wall().get()));
            writes.add(ActionRecords.ACTIONS.writeAt(0, ActionRecords.name(id), action));
        }
        writes.add(ActionRecords.LAST_ID.writeAt(all.revision(ActionRecords.LAST_ID, ""), "", id));
        write(process, new KvWrite.All(writes));
    }

    /** Cancels an action that has failed, with its followers. A change of a role is retried instead, unless it is known to have had no effect. */
    private boolean resolveOne(NodeProcess process, RegistrySnapshot records) {
        for (StoredRecord<Action> stored : records.actions().values()) {
            Action action = stored.record().orElseThrow();
            if (action.isStuck() && !hasFailedToStart(action)) {
                ActionType type = action.order().type();
                boolean mayHaveEffect = type.role().isPresent()
                        && (action.is(ActionState.UNKNOWN)
                                || (action.progress().assignment().isPresent()
                                        && world.daemon(action.order().name()).isPrimary
                                                == (type == ActionType.PROMOTE))
                                || (type == ActionType.DEMOTE
                                        && !world.daemon(action.order().name()).isPrimary));
                write(
                        process,
                        mayHaveEffect
                                ? ActionRecords.ACTIONS.writeAt(
                                        stored.revision(),
                                        ActionRecords.name(action.id()),
                                        action.retried(process.context.wall().get()))
                                : cancel(action.id(), records));
                return !mayHaveEffect;
            }
        }
        return false;
    }

    /** The operator overlooks such an action. It must prevent no repair. */
    private static boolean hasFailedToStart(Action action) {
        return action.is(ActionState.FAILED) && action.order().type().expectsRunning();
    }

    private static KvWrite cancel(long id, RegistrySnapshot records) {
        List<KvWrite> writes = new ArrayList<>();
        records.actions().forEach((other, stored) -> {
            if (other == id || stored.record().orElseThrow().after().equals(OptionalLong.of(id))) {
                writes.add(ActionRecords.ACTIONS.deleteAt(stored.revision(), ActionRecords.name(other)));
            }
        });
        return new KvWrite.All(writes);
    }

    /** Withdraws whatever keeps a daemon from being repaired. Returns whether there was nothing. */
    boolean release(NodeProcess process, SimDaemon daemon) {
        RegistrySnapshot records = RegistrySnapshot.of(process.context.records().snapshot());
        List<KvWrite> writes = new ArrayList<>();
        if (!records.desiredState(daemon.key()).equals(DesiredServiceState.DEFAULT)) {
            writes.add(records.desiredStateWrite(daemon.key(), DesiredServiceState.DEFAULT));
        }
        records.actions()
                .forEach((id, stored) -> stored.record()
                        .filter(action -> action.order().name().equals(daemon.name)
                                && !action.is(ActionState.RUNNING)
                                && !hasFailedToStart(action)
                                && !action.options().isRepair())
                        .ifPresent(any ->
                                writes.add(ActionRecords.ACTIONS.deleteAt(stored.revision(), ActionRecords.name(id)))));
        writes.forEach(write -> write(process, write));
        return writes.isEmpty();
    }

    static void write(NodeProcess process, KvWrite write) {
        process.context.write(write, TIMEOUT, outcome -> {});
    }
}
