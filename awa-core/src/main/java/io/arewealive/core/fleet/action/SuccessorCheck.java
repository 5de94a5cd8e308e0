package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Replication;
import io.arewealive.core.fleet.service.ReplicationRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The steps before a primary is demoted in a switch: its successor must be running and replicating. The node that monitors the successor sees
 * the running action, probes again, and stores the result with the revision of that action. So freshness does not depend on clocks.
 *
 * @param action the running demote action
 * @param revision the revision of its record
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

    /** The successor may have been restarted a moment ago, and not been probed since. */
    private static final Duration NEXT_PROBE_TIMEOUT = Duration.ofSeconds(15);

    /** A running action mutes the alerts of the primary and cannot be canceled, so a longer sync needs a retry. */
    private static final Duration SYNC_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Returns steps that either continue with the demotion, or fail without having run a command. */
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
        if (found == null || (isFresh && found.state() == Replication.UNKNOWN)) {
            return withoutCheck(demotion, "the replication state of " + successor() + " is unknown");
        }
        boolean isReplicating = isFresh && found.state() == Replication.REPLICATING;
        String otherPrimary = now.otherPrimary(action.order().key()).orElse(key);
        return new Step.Observe((primary, later) -> {
            // After a manual failover, both follow a third service. The next probes of the group show which.
            if (isReplica(primary) && (found.state() == Replication.REPLICATING || !otherPrimary.equals(key))) {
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
            if (isNoRunningPrimary(primary, now)) {
                return withoutCheck(demotion, action.order().name() + " was not running as a primary");
            }
            if (elapsed.compareTo(timeout()) <= 0) {
                return again;
            }
            if (!isFresh) {
                return refuse("has not reported its replication state in time");
            }
            return refuse(
                    found.state() == Replication.PRIMARY
                            ? "runs as a second primary"
                            : "is disconnected or still syncing");
        });
    }

    private Duration timeout() {
        return Collections.max(List.of(NEXT_PROBE_TIMEOUT, Collections.min(List.of(SYNC_TIMEOUT, actionTimeout))));
    }

    /** No replica can sync from a primary that is dead, or that an earlier attempt has demoted. One failed probe does not prove its death. */
    private boolean isNoRunningPrimary(Observation primary, ActionsSnapshot now) {
        if (primary.serves()) {
            return isReplica(primary);
        }
        return primary.presence() != Presence.ANSWERING
                && !now.isServing(action.order().key());
    }

    private static boolean isReplica(Observation found) {
        return found.replication().filter(Replication::isReplica).isPresent();
    }

    private Step withoutCheck(Step demotion, String why) {
        unchecked.accept("replication was not checked: " + why);
        return demotion;
    }

    private Step refuse(String problem) {
        return Step.failed(
                successor() + " " + problem + ", so " + action.order().name() + " keeps its role");
    }

    private String successor() {
        return action.order().counterpart().orElseThrow();
    }
}
