package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.action.ActionsSnapshot;
import io.arewealive.core.fleet.action.MasterRules;
import io.arewealive.core.fleet.action.Step;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a replaced primary that runs as a primary again must be demoted. Three conditions must hold: an
 * action has demoted the service, the group's recorded primary reports that it is a primary, and neither service is in
 * maintenance.
 */
public record DemotionRules(FleetView view) {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Returns the demotion that the stored states call for. Its counterpart is the recorded primary. */
    Optional<ActionOrder> findDemotion(String key) {
        if (!view.isCurrent()
                || !view.records().desiredState(key).role().equals(Optional.of(ServiceInfo.SLAVE))
                || !reportsPrimary(key)) {
            return Optional.empty();
        }
        ActionsSnapshot actions = view.actions();
        MasterRules rules = actions.masterRules();
        List<String> masters = rules.group(key).stream().filter(rules::isMaster).toList();
        if (masters.size() != 1
                || !reportsPrimary(masters.get(0))
                || actions.isAffectedByMaintenance(key)
                || actions.isAffectedByMaintenance(masters.get(0))
                || new RepairRules(view).maintenanceOfNode().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new ActionOrder(
                Level.SERVICES, ActionType.DEMOTE, Level.nameIn(key), Optional.of(Level.nameIn(masters.get(0)))));
    }

    private boolean reportsPrimary(String key) {
        return view.records()
                        .state(key)
                        .filter(ServiceRecord::responds)
                        .flatMap(ServiceRecord::replication)
                        .filter(found -> found.state() == ReplicationState.PRIMARY)
                        .isPresent()
                && Prober.of(key, view.available()).isPresent();
    }

    /**
     * Returns the steps that confirm a running demotion with new probes of both services, because a stored state may be
     * an hour old. As in a master switch, the node that monitors the recorded primary probes it when the action starts.
     *
     * @param revision the revision of the action's record
     * @param views returns the current records
     */
    public static Step before(Step demotion, ActionOrder order, long revision, Supplier<FleetView> views) {
        String primary = order.counterpart().orElseThrow();
        Supplier<Boolean> isConfirmed = () -> views.get()
                .actions()
                .replication(Level.SERVICES.key(primary))
                .filter(found -> found.checkedFor() == revision)
                .isPresent();
        Step lastCheck = new Step.Observe((found, nanos) -> {
            boolean isNeeded = found.replication().equals(Optional.of(ReplicationState.PRIMARY))
                    && new DemotionRules(views.get()).findDemotion(order.key()).equals(Optional.of(order));
            return isNeeded ? demotion : Step.failed("it has not begun: a role has changed, or maintenance has begun");
        });
        Step late = Step.failed("it has not begun: " + primary + " has not confirmed in time that it is the primary");
        return new Step.Pause(
                POLL_INTERVAL, nanos -> await(isConfirmed, nanos + PROBE_TIMEOUT.toNanos(), lastCheck, late));
    }

    private static Step await(Supplier<Boolean> condition, long endNanos, Step next, Step late) {
        return condition.get()
                ? next
                : new Step.Pause(
                        POLL_INTERVAL, nanos -> nanos - endNanos >= 0 ? late : await(condition, endNanos, next, late));
    }
}
