package io.arewealive.core.simulation;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.heartbeat.StateCode;

/** A program on the machine of one node, as it really is. */
final class SimDaemon {
    final String name;

    /** The name of the node on its machine. */
    final String host;

    /** The role in its own configuration, with which it starts. */
    final String role;

    State state = State.UP;
    boolean isPrimary;

    /** Until when it is disconnected, if it is a replica. */
    long disconnectedUntilNanos;

    /** When a state that passes by itself ends. */
    long stateEndNanos;

    enum State {
        UP(StateCode.RUNNING, Presence.SERVING, JustifiedRepair.NONE),
        DOWN(StateCode.SILENT, Presence.REFUSED, JustifiedRepair.RESTART),
        HUNG(StateCode.SILENT, Presence.SILENT, JustifiedRepair.RESTART),
        WRONG(StateCode.WRONG_ANSWER, Presence.ANSWERING, JustifiedRepair.RESTART),
        DRAINING(StateCode.WRONG_ANSWER, Presence.ANSWERING, JustifiedRepair.RESTART),
        /** It fails for less time than a confirmation takes. */
        STUMBLING(StateCode.SILENT, Presence.SILENT, JustifiedRepair.RESTART),
        /** It has too many clients. */
        BUSY(StateCode.DATABASE_SILENT, Presence.ANSWERING, JustifiedRepair.NONE),
        /** Its probe cannot tell. */
        HIDDEN(StateCode.UNKNOWN, Presence.UNKNOWN, JustifiedRepair.NONE);

        private final StateCode code;
        private final Presence presence;
        private final JustifiedRepair repair;

        State(StateCode code, Presence presence, JustifiedRepair repair) {
            this.code = code;
            this.presence = presence;
            this.repair = repair;
        }

        Observation observation(String detail) {
            return this == UP ? Observation.HEALTHY : Observation.of(code, detail, presence, repair);
        }
    }

    SimDaemon(String name, String host, String role) {
        this.name = name;
        this.host = host;
        this.role = role;
        start();
    }

    String key() {
        return Level.SERVICES.key(name);
    }

    boolean isDatabase() {
        return !role.equals("na");
    }

    void start() {
        state = State.UP;
        isPrimary = role.equals(ServiceInfo.MASTER);
    }

    ReplicationState replication(long nanos) {
        if (isPrimary) {
            return ReplicationState.PRIMARY;
        }
        return nanos < disconnectedUntilNanos ? ReplicationState.DISCONNECTED : ReplicationState.REPLICATING;
    }

    /** Returns the state at this time. */
    State at(long nanos) {
        if (nanos >= stateEndNanos) {
            state = switch (state) {
                case DRAINING -> State.DOWN;
                case STUMBLING, BUSY, HIDDEN -> State.UP;
                default -> state;
            };
        }
        return state;
    }
}
