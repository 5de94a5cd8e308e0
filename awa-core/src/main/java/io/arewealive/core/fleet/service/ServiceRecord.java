package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.heartbeat.StateCode;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored state of a service, an instance or a check. The record is written only when it changes.
 *
 * @param info the description of the resource
 * @param code the current state
 * @param since when this state began
 * @param previous the previous state, if known
 * @param problem the reason for a state other than running
 * @param flapping whether the state changes so often that individual changes are not reported
 * @param monitoredSince when monitoring began
 * @param suppressed whether the last event had a known cause that suppresses alerts; another event is published when
 *     that cause no longer applies
 * @param hasStoppedUnexpectedly whether a machine has stopped without a known cause, and has not run since
 * @param presence whether the resource is running and responding
 * @param ties facts that are kept even after the nodes that reported them are gone
 * @param replication the replication state; empty if the probe does not report it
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

    /**
     * Returns true if the machine counts as unexpectedly stopped. That is the case if the machine was running, and has
     * now stopped without a known cause. The machine may have passed through another state between running and stopped.
     * The result stays true until the machine runs again.
     */
    public boolean stopsUnexpectedly(StateCode now, Optional<String> cause) {
        boolean hasRun = code == StateCode.RUNNING
                || (code != StateCode.STOPPED && previous.equals(Optional.of(StateCode.RUNNING)));
        return now != StateCode.RUNNING
                && (hasStoppedUnexpectedly || (now == StateCode.STOPPED && hasRun && cause.isEmpty()));
    }

    /**
     * Returns the time from which the state counts as stable, which is {@link Flapping#WINDOW} after the latest state
     * change. The first recorded state does not count as a change.
     */
    public Instant steadyFrom() {
        return previous.isEmpty() ? Instant.EPOCH : since.plus(Flapping.WINDOW);
    }

    /** Returns true if the resource serves its clients, so that actions treat it as running. */
    public boolean responds() {
        return presence == Presence.SERVING;
    }

    /**
     * Returns true if the other record has the same {@code info}, {@code presence} and {@code ties}. Apart from the
     * state code, these are the only fields that decisions depend on.
     */
    public boolean hasSameFacts(ServiceRecord other) {
        return info.equals(other.info) && presence == other.presence && ties.equals(other.ties);
    }

    /**
     * Returns true if a check in this state counts as failed, and therefore explains the failures of dependent checks.
     * A degraded check counts as passed.
     */
    public static boolean isFailedCheck(StateCode code) {
        return code != StateCode.RUNNING && code != StateCode.DEGRADED;
    }
}
