package io.arewealive.core.fleet.action;

import java.time.Instant;
import java.util.Optional;

/**
 * The options of an action.
 *
 * @param expires the time at which the action fails if it has not started; empty if it never expires
 * @param retries the number of further attempts after a failure
 * @param idempotent whether the action may be repeated safely, so that it also runs again if its outcome is unknown
 * @param isRepair whether a node started the action automatically after a service failure. A failed repair is deleted
 *     from the queue, because the service failure is still reported as a problem
 * @param skipsReplicationCheck whether a master switch may promote a replica that lacks data, and whether a failed
 *     Redis primary may start although it has a running replica
 */
public record ActionOptions(
        Optional<Instant> expires, int retries, boolean idempotent, boolean isRepair, boolean skipsReplicationCheck) {

    /** The maximum number of retries. */
    public static final int MAX_RETRIES = 100;

    /** No retries and no expiry. */
    public static final ActionOptions DEFAULT = new ActionOptions(Optional.empty(), 0, false);

    /** Creates the options of an action that an operator requests. */
    public ActionOptions(Optional<Instant> expires, int retries, boolean idempotent) {
        this(expires, retries, idempotent, false, false);
    }
}
