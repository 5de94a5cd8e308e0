package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ReplicationRecord;
import io.arewealive.core.fleet.service.ReplicationState;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Verifies that the successor is running and replicating before a master switch demotes the primary. The successor is
 * the replica that the switch is going to promote.
 *
 * <p>When the node that monitors the successor sees the running demote action, that node probes the successor again.
 * The node stores the result together with the revision of the action's record. The revision proves, without relying on
 * clocks, that the probe ran after the action started.
 *
 * @param action the running demote action
 * @param revision the revision of the action's record
 * @param cluster returns the current records
 * @param actionTimeout the action timeout of the primary
 * @param unchecked receives the reason if the switch continues without a replication check
 */
public record SuccessorCheck(
        Action action,
        long revision,
        Supplier<ActionsSnapshot> cluster,
        Duration actionTimeout,
        Consumer<String> unchecked) {

    /**
     * How long to wait for a new probe result. The successor may have just restarted and not have been probed since.
     */
    private static final Duration NEXT_PROBE_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The maximum time to wait for the successor to sync. The wait is limited because a running action mutes the
     * primary's alerts and cannot be canceled. If the sync takes longer, the action must be retried.
     */
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /**
     * Returns the steps that check the successor. They either continue with the demotion, or fail without having run a
     * command.
     */
    public Step before(Step demotion, long nanos) {
        return poll(demotion, nanos, nanos);
    }

    private Step poll(Step demotion, long beginNanos, long nanos) {
        ActionsSnapshot now = cluster.get();
        String key = action.order().level().key(successor());
        Duration elapsed = Duration.ofNanos(nanos - beginNanos);
        Step again = new Step.Pause(POLL_INTERVAL, later -> poll(demotion, beginNanos, later));
        if (!now.isServing(key)) {
            return elapsed.compareTo(NEXT_PROBE_TIMEOUT) > 0 ? refuse("is not running") : again;
        }
        if (action.options().skipsReplicationCheck()) {
            return withoutCheck(demotion, "the check was skipped on request");
        }
        ReplicationRecord found = now.replication(key).orElse(null);
        boolean isFresh = found != null && found.checkedFor() == revision;
        if (found == null || (isFresh && found.state() == ReplicationState.UNKNOWN)) {
            return new Step.Observe((primary, later) -> {
                if (isDead(primary, now)) {
                    return withoutPrimary(demotion);
                }
                // Wait if the primary has just failed, because its stored state may not show the failure yet.
                return !primary.serves() && elapsed.compareTo(NEXT_PROBE_TIMEOUT) <= 0 ? again : refuseUnknown();
            });
        }
        boolean isReplicating = isFresh && found.state() == ReplicationState.REPLICATING;
        String otherPrimary = now.otherPrimary(action.order().key()).orElse(key);
        return new Step.Observe((primary, later) -> {
            // After a manual failover, the old primary and the successor may both be replicas of a third service. Wait
            // until the services of the group have been probed again, to find out whether a third service is now the
            // primary.
            if (isReplica(primary) && (found.state() == ReplicationState.REPLICATING || !otherPrimary.equals(key))) {
                if (elapsed.compareTo(NEXT_PROBE_TIMEOUT) <= 0) {
                    return again;
                }
                if (!otherPrimary.equals(key)) {
                    return refuse("would be a second primary beside " + Level.nameIn(otherPrimary));
                }
            }
            if (isReplicating) {
                return demotion;
            }
            if (isDead(primary, now) || (primary.serves() && isReplica(primary))) {
                // No replica can sync from a primary that is dead, or that an earlier attempt has demoted.
                return withoutPrimary(demotion);
            }
            if (elapsed.compareTo(timeout()) <= 0) {
                return again;
            }
            if (!isFresh) {
                return refuse("has not reported its replication state in time");
            }
            return refuse(
                    found.state() == ReplicationState.PRIMARY
                            ? "runs as a second primary"
                            : "is disconnected or still syncing");
        });
    }

    private Duration timeout() {
        return Collections.max(List.of(NEXT_PROBE_TIMEOUT, Collections.min(List.of(SYNC_TIMEOUT, actionTimeout))));
    }

    /**
     * Returns true if the primary is dead. One failed probe does not prove that, so the stored state must also show
     * that the primary is not serving.
     */
    private boolean isDead(Observation primary, ActionsSnapshot now) {
        return !primary.serves()
                && primary.presence() != Presence.ANSWERING
                && !now.isServing(action.order().key());
    }

    private static boolean isReplica(Observation found) {
        return found.replication().filter(ReplicationState::isReplica).isPresent();
    }

    private Step withoutCheck(Step demotion, String why) {
        unchecked.accept("replication was not checked: " + why);
        return demotion;
    }

    private Step withoutPrimary(Step demotion) {
        return withoutCheck(demotion, action.order().name() + " was not running as a primary");
    }

    private Step refuseUnknown() {
        String prefix = "awa.services." + successor();
        return Step.failed("the replication state of " + successor() + " is unknown, so "
                + action.order().name() + " keeps its role; set " + prefix
                + ".replication to a command that prints the state, or for Redis check " + prefix
                + ".password; to accept a loss of data instead, cancel this action and repeat the request with"
                + " --skip-replication-check");
    }

    private Step refuse(String problem) {
        return Step.failed(
                successor() + " " + problem + ", so " + action.order().name() + " keeps its role");
    }

    private String successor() {
        return action.order().counterpart().orElseThrow();
    }
}
