package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.action.MasterRules.Objection;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.remedy.Remedies;
import java.util.Optional;

/**
 * Prevents a failed Redis primary from starting while it has a running replica. The primary would load its last
 * snapshot, and the replicas would then discard their newer data. Has no side effects.
 */
public record RedisStartRules(ActionsSnapshot cluster) {

    private static final String OVERRIDE =
            "to accept the loss of data instead, start the primary with --skip-replication-check";

    /** Returns the reason why the given service must not be started after a failure; empty if it may be started. */
    public Optional<Objection> startRefusal(String key) {
        ServiceRecord record = cluster.states().get(key);
        MasterRules rules = cluster.masterRules();
        if (record == null || !record.ties().isRedis() || !rules.isMaster(key) || wasShutDown(key, record)) {
            return Optional.empty();
        }
        return rules.group(key).stream()
                .filter(this::isRunningReplica)
                .findFirst()
                .map(replica -> objection(Level.nameIn(key), Level.nameIn(replica)));
    }

    /**
     * Returns a step that probes the service, and fails if the service is not serving and must not be started. The
     * probe is needed because the stored state may not show the failure yet.
     */
    public Step before(Step start, String key) {
        return startRefusal(key)
                .map(refusal ->
                        Step.failed(refusal.reason() + "; switch to a replica, as the status describes; " + OVERRIDE))
                .<Step>map(failure -> new Step.Observe((found, nanos) -> found.serves() ? start : failure))
                .orElse(start);
    }

    /**
     * Returns true if a requested stop has shut the service down, so that Redis could save its data. The record of a
     * service that had already failed before the request is not marked as suppressed.
     */
    private boolean wasShutDown(String key, ServiceRecord record) {
        return cluster.isStopped().test(key) && (record.responds() || record.suppressed());
    }

    private boolean isRunningReplica(String key) {
        ServiceRecord record = cluster.states().get(key);
        if (record == null || !record.responds()) {
            return false;
        }
        return cluster.replication(key)
                .filter(found -> found.state() != ReplicationState.UNKNOWN)
                .map(found -> found.state().isReplica())
                .orElseGet(() -> record.info().role().equals(ServiceInfo.SLAVE));
    }

    private static Objection objection(String primary, String replica) {
        return new Objection(
                "starting the Redis primary " + primary + " after a failure can erase newer data on its replica "
                        + replica,
                wording -> "switch to the replica with the most data, for example: "
                        + wording.name(Remedies.switchMaster(replica))
                        + "; when the demote action fails, make sure that " + primary
                        + " stays down, and forget that action; " + OVERRIDE);
    }
}
