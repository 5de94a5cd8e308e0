package io.arewealive.core.fleet.service;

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
        boolean hasStoppedUnexpectedly) {

    /** Returns a copy with another role. */
    public ServiceRecord withRole(String role) {
        var changed = new ServiceInfo(info.kind(), info.mode(), role, info.cluster(), info.host());
        return new ServiceRecord(
                changed, code, since, previous, problem, flapping, monitoredSince, suppressed, hasStoppedUnexpectedly);
    }

    /** Returns whether a machine with this record has stopped unexpectedly if it is in this state now. It may pass through others on its way down. */
    public boolean stopsUnexpectedly(StateCode now, Optional<String> cause) {
        boolean hasRun = code == StateCode.RUNNING
                || (code != StateCode.STOPPED && previous.equals(Optional.of(StateCode.RUNNING)));
        return now != StateCode.RUNNING
                && (hasStoppedUnexpectedly || (now == StateCode.STOPPED && hasRun && cause.isEmpty()));
    }

    public boolean responds() {
        return responds(code, problem);
    }

    /**
     * Returns whether a service in this state serves its clients, so that actions treat it as running. The exit code 1 is a warning if it comes from a
     * Nagios plugin. From programs such as pgrep, it means that nothing runs.
     */
    public static boolean responds(StateCode code, Optional<String> detail) {
        return code == StateCode.RUNNING
                || code == StateCode.CERTIFICATE_ENDS
                || detail.orElse("").matches("the certificate .*is valid until .*") // it has expired
                || (code == StateCode.DEGRADED && detail.orElse("").matches("([A-Z_]+ WARNING|WARNING -).*"));
    }

    /** Returns whether a check in this state explains the failures of those that depend on it. A degraded one has passed. */
    public static boolean isFailedCheck(StateCode code) {
        return code != StateCode.RUNNING && code != StateCode.DEGRADED;
    }
}
