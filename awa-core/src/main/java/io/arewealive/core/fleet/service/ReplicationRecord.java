package io.arewealive.core.fleet.service;

/**
 * The stored replication state of a service.
 *
 * @param role the role that AWA expected when it observed the state
 * @param isLasting whether an abnormal state has lasted longer than a restart or a master switch would explain
 * @param checkedFor the revision of a running demote action that started before the probe, or 0 if there is none. The
 *     revision proves to that action that the state is fresh
 */
public record ReplicationRecord(ReplicationState state, String role, boolean isLasting, long checkedFor) {

    public boolean isAbnormal() {
        return state == ReplicationState.DISCONNECTED || state.contradicts(role);
    }
}
