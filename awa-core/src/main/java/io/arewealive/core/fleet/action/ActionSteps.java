package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.UnitState;
import java.time.Duration;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Builds the steps of an action on a service or an instance. The steps run the commands, and use probes to verify that
 * the target reaches the intended state. An ambiguous probe result proves neither success nor failure. Has no side
 * effects.
 *
 * @param target the definition of the target on the node that runs the action
 * @param isDemoted whether an action has made the target a replica, although its settings make it the master
 */
public record ActionSteps(ServiceDefinition target, boolean isDemoted) {

    /**
     * How long to wait after a stop command while the target still answers with errors. The wait is needed because the
     * errors may come from a daemon that is still draining, which would block the next start. The wait is limited
     * because the errors may also come from a proxy that never stops answering.
     */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration SYSTEMD_INTERVAL = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Returns the first step of the action. */
    public Step of(ActionOrder order) {
        return switch (order.type()) {
            case START -> target.level() == Level.SERVICES ? startUnlessServing(Step.DONE) : start(ActionType.START);
            case STOP, REMOVE -> stop(order.type(), this::isGone, Step.DONE);
            case RESTART -> restart();
            case PROMOTE ->
                new Step.Observe((found, now) -> found.serves()
                        ? run(ActionType.PROMOTE, end -> Step.DONE)
                        : Step.failed("it is not running, so it cannot become the master"));
            case DEMOTE, INSTALL, BOOTSTRAP -> run(order.type(), end -> Step.DONE);
        };
    }

    /**
     * Returns the first step for a retry of a failed action. A retried start calls {@link #restoreRole} even if the
     * service is already running. This is needed because the failed attempt may have started a former master without
     * running the demote command afterward.
     */
    public Step ofRetry(ActionOrder order) {
        return order.type() == ActionType.START && target.level() == Level.SERVICES
                ? startUnlessServing(restoreRole())
                : of(order);
    }

    /**
     * Returns the first step of an automatic restart. The step probes the service again to verify the failure, because
     * the restart may have been delayed.
     */
    public Step ofRepair() {
        return new Step.Observe((found, nanos) -> found.justifies(JustifiedRepair.RESTART)
                ? restart()
                : Step.failed("it has not begun: the failure is over"));
    }

    private static Step run(ActionType command, LongFunction<Step> next) {
        return new Step.Run(
                command, (failure, nanos) -> failure.map(Step::failed).orElseGet(() -> next.apply(nanos)));
    }

    private Step startUnlessServing(Step ifServing) {
        return new Step.Observe((found, now) -> found.serves() ? ifServing : start(ActionType.START));
    }

    private Step restart() {
        return target.actions().containsKey(ActionType.RESTART.word())
                ? start(ActionType.RESTART)
                : stop(ActionType.STOP, found -> !found.serves(), start(ActionType.START));
    }

    /**
     * Runs a start or restart command, and then waits until the service responds. Does not wait for an instance,
     * because booting takes long; actions that need the instance wait for its state instead.
     */
    private Step start(ActionType command) {
        return run(
                command,
                nanos -> target.level() == Level.INSTANCES
                        ? Step.DONE
                        : awaitResponse(nanos, nanos + target.actionTimeout().toNanos()));
    }

    /**
     * Waits until a started service responds. Polls systemd during the wait and fails early if the unit is down,
     * because waiting for a failed unit would only delay its repair.
     */
    private Step awaitResponse(long nanos, long endNanos) {
        Supplier<UnitState> units = target.handling().units().orElse(null);
        long untilNanos = units == null ? endNanos : nanos + Math.min(endNanos - nanos, SYSTEMD_INTERVAL.toNanos());
        return Step.until(Observation::serves, untilNanos, (last, now) -> {
            if (last.serves()) {
                return restoreRole();
            }
            if (units == null || now - endNanos >= 0) {
                return Step.failed("its command succeeded, but it does not respond: " + last.text());
            }
            return new Step.AskSystemd(
                    units,
                    (state, later) -> state instanceof UnitState.Down down
                            ? Step.failed("its command succeeded, but the unit is down again; see systemctl status "
                                    + down.unit())
                            : new Step.Pause(POLL_INTERVAL, next -> awaitResponse(next, endNanos)));
        });
    }

    /**
     * Runs the demote command again after a demoted service has started. A daemon such as Redis starts with the role in
     * its own configuration, and would otherwise be a second master.
     */
    private Step restoreRole() {
        return isDemoted && target.actions().containsKey(ActionType.DEMOTE.word())
                ? new Step.Run(
                        ActionType.DEMOTE,
                        (failure, nanos) -> failure.map(why -> Step.failed(
                                        "it runs, but may be a second master, because demote has failed: " + why))
                                .orElse(Step.DONE))
                : Step.DONE;
    }

    /**
     * Runs a stop or remove command, and waits until the target has stopped. The command runs even if the target is not
     * serving, because the target may be hung.
     *
     * <p>If the command fails, the failure is ignored under two conditions: the target was not serving before the
     * command, and {@code excuses} accepts the result of a probe after the command.
     *
     * @param excuses tests whether a probe result allows a failure of the command to be ignored
     */
    private Step stop(ActionType command, Predicate<Observation> excuses, Step next) {
        return new Step.Observe((before, began) -> new Step.Run(command, (failure, nanos) -> {
            if (failure.isEmpty()) {
                return awaitEnd(nanos, next);
            }
            Step failed = Step.failed(failure.get());
            return before.serves() ? failed : new Step.Observe((after, now) -> excuses.test(after) ? next : failed);
        }));
    }

    /**
     * Returns true if the probe result proves that the target has stopped. Proof is required because a completed stop
     * or remove action mutes the target's alerts.
     *
     * <p>An instance that does not respond counts as stopped, because a machine without a status command offers no
     * other evidence.
     */
    private boolean isGone(Observation found) {
        return found.presence() == Presence.ABSENT
                || found.presence() == Presence.REFUSED
                || (found.presence() == Presence.SILENT && target.level() == Level.INSTANCES);
    }

    private Step awaitEnd(long nanos, Step next) {
        Duration timeout = target.actionTimeout();
        return Step.until(found -> !found.serves(), nanos + timeout.toNanos(), (last, now) -> {
            if (last.serves()) {
                return Step.failed("its command succeeded, but it still responds");
            }
            long endNanos = now + Math.min(DRAIN_TIMEOUT.toNanos(), timeout.toNanos());
            return isSilent(last) ? next : Step.until(ActionSteps::isSilent, endNanos, (any, end) -> next);
        });
    }

    private static boolean isSilent(Observation found) {
        return found.presence() != Presence.ANSWERING && !found.serves();
    }
}
