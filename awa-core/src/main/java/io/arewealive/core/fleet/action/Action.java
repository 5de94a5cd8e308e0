package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A queued action on a service or an instance. It is stored until it has completed.
 *
 * @param id its number, in ascending order
 * @param order what to do
 * @param when the condition that must be fulfilled before it starts
 * @param after the id of the action that must complete first, if there is one
 * @param options its options
 * @param author who requested it
 * @param progress its progress
 */
public record Action(
        long id,
        ActionOrder order,
        Optional<ActionCondition> when,
        OptionalLong after,
        ActionOptions options,
        String author,
        ActionProgress progress) {

    /**
     * After this number of attempts, an idempotent action is no longer repeated just because its node failed: the action itself may be the
     * cause. Its retries still apply.
     */
    private static final int MAX_ATTEMPTS_AFTER_NODE_FAILURE = 4;

    /** Returns an automatic restart that this node is running. */
    public static Action repair(long id, String service, Assignment self, Instant now) {
        return new Action(
                id,
                new ActionOrder(Level.SERVICES, ActionType.RESTART, service),
                Optional.empty(),
                OptionalLong.empty(),
                new ActionOptions(Optional.empty(), 0, false, true, false),
                "repair=restart",
                ActionProgress.initial(now).startedBy(self, now));
    }

    public boolean is(ActionState state) {
        return progress.state() == state;
    }

    /** Returns whether it needs a decision of an operator to continue. */
    public boolean isStuck() {
        return is(ActionState.FAILED) || is(ActionState.UNKNOWN);
    }

    /** Returns whether its target is down for no planned reason: this is a repair, or an earlier attempt has failed to make it run. */
    public boolean followsFailure() {
        return options.isRepair() || (progress.attempt() > 1 && order.type().expectsRunning());
    }

    boolean wasRefused() {
        return isStuck() && progress.assignment().isEmpty();
    }

    /** Returns whether it is a promote that has begun. Even a failed attempt may have made its service a master. */
    boolean mayHavePromoted() {
        return order.type() == ActionType.PROMOTE && progress.assignment().isPresent();
    }

    private Action with(ActionProgress next) {
        return new Action(id, order, when, after, options, author, next);
    }

    /** Returns a copy that this node is running. */
    public Action started(Assignment turn, Instant now) {
        return with(progress.startedBy(turn, now));
    }

    /** Returns a copy after a failure: waiting for another attempt if retries are left. */
    public Action failed(String why, Instant now) {
        return with(
                progress.attempt() <= options.retries()
                        ? progress.again(why, now)
                        : progress.ended(ActionState.FAILED, why, now));
    }

    /** Returns a copy that has failed because it must not start. Its retries do not apply. */
    Action refused(String why, Instant now) {
        return with(progress.ended(ActionState.FAILED, why, now));
    }

    /** Returns a copy after its node failed: waiting for another attempt if it is idempotent. */
    Action nodeFailed(Instant now) {
        String why = progress.assignment().map(Assignment::name).orElse("its node")
                + " failed or was restarted while it ran this, so the outcome is unknown";
        if (!options.idempotent()) {
            return with(progress.ended(ActionState.UNKNOWN, why, now));
        }
        return progress.attempt() < MAX_ATTEMPTS_AFTER_NODE_FAILURE ? with(progress.again(why, now)) : failed(why, now);
    }

    /** Returns a copy without previous attempts. Its last failure, and a promote that has begun, remain recognizable. */
    public Action retried(Instant now) {
        Optional<Assignment> last = mayHavePromoted() ? progress.assignment() : Optional.empty();
        return with(new ActionProgress(ActionState.WAITING, now, 1, last, progress.problem()));
    }
}
