package io.arewealive.core.fleet.service;

/**
 * The stored replication state of a service.
 *
 * @param role the role that AWA expected when it observed the state
 * @param isLasting whether an abnormal state has lasted longer than a restart or a master switch would explain
 * @param checkedFor the revision of the running demote action's record, if the action started before the probe;
 *     otherwise 0. The demote action compares this revision with its own to verify that the state is fresh
 */
public record ReplicationRecord(ReplicationState state, String role, boolean isLasting, long checkedFor) {

    public boolean isAbnormal() {
        return state == ReplicationState.DISCONNECTED || state.contradicts(role);
    }
}
