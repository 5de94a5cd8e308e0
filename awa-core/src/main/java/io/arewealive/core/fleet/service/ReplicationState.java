package io.arewealive.core.fleet.service;

import java.util.stream.Stream;

/** The replication state that a service reports about itself. */
public enum ReplicationState {
    PRIMARY,
    /** A replica that has finished its initial sync, and is connected to its primary. */
    REPLICATING,
    /** A replica that is not connected to its primary, or is still in its initial sync. */
    DISCONNECTED,
    UNKNOWN;

    /** Parses a state, ignoring case. Any other word is {@link #UNKNOWN}. */
    public static ReplicationState of(String word) {
        return Stream.of(values())
                .filter(state -> state.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(UNKNOWN);
    }

    public boolean isReplica() {
        return this == REPLICATING || this == DISCONNECTED;
    }

    /**
     * Returns true if this replication state contradicts the given role, for example if a service with the role master
     * runs as a replica. The result is always false for roles other than master and slave.
     */
    public boolean contradicts(String role) {
        return isReplica() ? role.equals(ServiceInfo.MASTER) : this == PRIMARY && role.equals(ServiceInfo.SLAVE);
    }

    /** Returns whether a service in this state is known not to receive the writes of the primary. */
    public boolean missesWrites() {
        return this == PRIMARY || this == DISCONNECTED;
    }
}
