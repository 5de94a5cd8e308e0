package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.heartbeat.StateCode;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored state of a service, an instance or a check, written only when it changes.
 *
 * @param info its description
 * @param code its state
 * @param since when this state began
 * @param previous the state before, if known
 * @param problem the reason for a state other than running
 * @param flapping whether it changes so often that individual changes are not reported
 * @param monitoredSince when its monitoring began
 * @param suppressed whether the last event had a cause that suppresses alerts; another event is published when that cause ends
 * @param hasStoppedUnexpectedly whether a machine has stopped without a known cause, and has not run since
 * @param presence whether it is there
 * @param ties what outlasts its nodes
 * @param replication empty if its probe does not report it
 */
public record ServiceRecord(
        ServiceInfo info,
        StateCode code,
        Instant since,
        Optional<StateCode> previous,
        Optional<String> problem,
        boolean flapping,
        Instant monitoredSince,
        boolean suppressed,
        boolean hasStoppedUnexpectedly,
        Presence presence,
        Ties ties,
        Optional<ReplicationRecord> replication) {

    /** Creates a record without a replication state. */
    public ServiceRecord(
            ServiceInfo info,
            StateCode code,
            Instant since,
            Optional<StateCode> previous,
            Optional<String> problem,
            boolean flapping,
            Instant monitoredSince,
            boolean suppressed,
            boolean hasStoppedUnexpectedly,
            Presence presence,
            Ties ties) {
        this(
                info,
                code,
                since,
                previous,
                problem,
                flapping,
                monitoredSince,
                suppressed,
                hasStoppedUnexpectedly,
                presence,
                ties,
                Optional.empty());
    }

    public ServiceRecord withReplication(Optional<ReplicationRecord> other) {
        return new ServiceRecord(
                info,
                code,
                since,
                previous,
                problem,
                flapping,
                monitoredSince,
                suppressed,
                hasStoppedUnexpectedly,
                presence,
                ties,
                other);
    }

    /** Returns a copy with another role. */
    public ServiceRecord withRole(String role) {
        var changed = new ServiceInfo(info.kind(), info.mode(), role, info.cluster(), info.host());
        return new ServiceRecord(
                changed,
                code,
                since,
                previous,
                problem,
                flapping,
                monitoredSince,
                suppressed,
                hasStoppedUnexpectedly,
                presence,
                ties,
                replication);
    }

    /** Returns whether a machine with this record has stopped unexpectedly if it is in this state now. It may pass through others on its way down. */
    public boolean stopsUnexpectedly(StateCode now, Optional<String> cause) {
        boolean hasRun = code == StateCode.RUNNING
                || (code != StateCode.STOPPED && previous.equals(Optional.of(StateCode.RUNNING)));
        return now != StateCode.RUNNING
                && (hasStoppedUnexpectedly || (now == StateCode.STOPPED && hasRun && cause.isEmpty()));
    }

    /** Returns when its latest change no longer counts as recent. A first state is no change. */
    public Instant steadyFrom() {
        return previous.isEmpty() ? Instant.EPOCH : since.plus(Flapping.WINDOW);
    }

    /** Returns whether it serves its clients, so that actions treat it as running. */
    public boolean responds() {
        return presence == Presence.SERVING;
    }

    /** Returns whether another record agrees in what decisions depend on, apart from the state. */
    public boolean hasSameFacts(ServiceRecord other) {
        return info.equals(other.info) && presence == other.presence && ties.equals(other.ties);
    }

    /** Returns whether a check in this state explains the failures of those that depend on it. A degraded one has passed. */
    public static boolean isFailedCheck(StateCode code) {
        return code != StateCode.RUNNING && code != StateCode.DEGRADED;
    }
}
