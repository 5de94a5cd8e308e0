package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A queued action on a service or an instance. The action stays in the store until it has completed.
 *
 * @param id the action number; later actions have higher numbers
 * @param order what to do
 * @param when the condition that must be fulfilled before the action starts
 * @param after the id of the action that must complete first, if there is one
 * @param options the expiry, retries and other options
 * @param author who requested the action
 * @param progress the current state and attempt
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
     * The maximum number of attempts for an idempotent action if the node that runs the action keeps failing. The limit
     * exists because the action itself may cause the node failures. Once the limit is reached, a node failure counts as
     * an ordinary failed attempt, which is repeated only if the action has configured retries left.
     */
    private static final int MAX_ATTEMPTS_AFTER_NODE_FAILURE = 4;

    /** Creates the action for an automatic restart of a service, already marked as running on this node. */
    public static Action repair(long id, String service, Assignment self, Instant now) {
        return automatic(id, new ActionOrder(Level.SERVICES, ActionType.RESTART, service), "repair=restart", self, now);
    }

    /** Creates an action that no operator has requested, already marked as running on this node. */
    public static Action automatic(long id, ActionOrder order, String author, Assignment self, Instant now) {
        return new Action(
                id,
                order,
                Optional.empty(),
                OptionalLong.empty(),
                new ActionOptions(Optional.empty(), 0, false, true, false),
                author,
                ActionProgress.initial(now).startedBy(self, now));
    }

    public boolean is(ActionState state) {
        return progress.state() == state;
    }

    /**
     * Returns true if this action has failed or has an unknown outcome, so that an operator must decide how to
     * continue.
     */
    public boolean isStuck() {
        return is(ActionState.FAILED) || is(ActionState.UNKNOWN);
    }

    /**
     * Returns true if the target is down because of a failure instead of a planned operation. That is the case if this
     * action is an automatic restart, or if an earlier attempt failed to start the target.
     */
    public boolean followsFailure() {
        return options.isRepair() || (progress.attempt() > 1 && order.type().expectsRunning());
    }

    boolean wasRefused() {
        return isStuck() && progress.assignment().isEmpty();
    }

    /**
     * Returns true if this is a promote action that has started. Even a failed attempt may have made the service a
     * master.
     */
    boolean mayHavePromoted() {
        return order.type() == ActionType.PROMOTE && progress.assignment().isPresent();
    }

    private Action with(ActionProgress next) {
        return new Action(id, order, when, after, options, author, next);
    }

    /** Returns a copy of this action that is marked as running on the given node. */
    public Action started(Assignment turn, Instant now) {
        return with(progress.startedBy(turn, now));
    }

    /**
     * Returns a copy of this action after a failed attempt. The copy waits for another attempt if retries are left, and
     * is marked as failed otherwise.
     */
    public Action failed(String why, Instant now) {
        return with(
                progress.attempt() <= options.retries()
                        ? progress.again(why, now)
                        : progress.ended(ActionState.FAILED, why, now));
    }

    /**
     * Returns a copy of this action that is marked as failed because the action is not allowed to start. Retries do not
     * apply.
     */
    Action refused(String why, Instant now) {
        return with(progress.ended(ActionState.FAILED, why, now));
    }

    /**
     * Returns a copy of this action after the node that ran it has failed. An idempotent action is retried up to a
     * limit; any other action is marked as having an unknown outcome.
     */
    Action nodeFailed(Instant now) {
        String why = progress.assignment().map(Assignment::name).orElse("its node")
                + " failed or was restarted while it ran this, so the outcome is unknown";
        if (!options.idempotent()) {
            return with(progress.ended(ActionState.UNKNOWN, why, now));
        }
        return progress.attempt() < MAX_ATTEMPTS_AFTER_NODE_FAILURE ? with(progress.again(why, now)) : failed(why, now);
    }

    /**
     * Returns a copy of this action that is waiting to run again. The copy's attempt count is reset, and the last
     * failure reason is kept.
     *
     * <p>If this is a promote action that has started, the copy also keeps the node assignment, so that
     * {@link #mayHavePromoted} remains true.
     */
    public Action retried(Instant now) {
        Optional<Assignment> last = mayHavePromoted() ? progress.assignment() : Optional.empty();
        return with(new ActionProgress(ActionState.WAITING, now, 1, last, progress.problem()));
    }
}
