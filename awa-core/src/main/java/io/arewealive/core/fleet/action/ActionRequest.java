package io.arewealive.core.fleet.action;

import java.util.Optional;

/**
 * A request to add an action to the queue.
 *
 * @param order what to do
 * @param when the condition that must be fulfilled before the action starts
 * @param follows whether the previous action of the same command must complete first
 * @param options the expiry, retries and other options
 */
public record ActionRequest(ActionOrder order, Optional<ActionCondition> when, boolean follows, ActionOptions options) {

    /** Creates a request with default options. */
    public ActionRequest(ActionOrder order, Optional<ActionCondition> when, boolean follows) {
        this(order, when, follows, ActionOptions.DEFAULT);
    }

    /** Creates a request without a condition. */
    public ActionRequest(ActionOrder order, boolean follows) {
        this(order, Optional.empty(), follows);
    }

    /** Returns a copy with other options. */
    public ActionRequest withOptions(ActionOptions other) {
        return new ActionRequest(order, when, follows, other);
    }
}
