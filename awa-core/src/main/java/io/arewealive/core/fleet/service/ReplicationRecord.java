package io.arewealive.core.fleet.service;

/**
 * The stored replication state of a service.
 *
 * @param role the role that AWA expected when it observed the state
 * @param isLasting whether an abnormal state has lasted for longer than a restart or a switch explains
 * @param checkedFor the revision of a running demote action that began before the probe, which proves to it that the state is fresh; or 0
 */
public record ReplicationRecord(Replication state, String role, boolean isLasting, long checkedFor) {

    public boolean isAbnormal() {
        return state == Replication.DISCONNECTED || state.contradicts(role);
    }
}
