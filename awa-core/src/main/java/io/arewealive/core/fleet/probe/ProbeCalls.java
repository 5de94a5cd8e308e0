package io.arewealive.core.fleet.probe;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Calls probes, which may be faulty code of an application, so that the result can always be processed and stored. */
final class ProbeCalls {

    private static final int MAX_DETAIL_LENGTH = 4 << 10;

    private ProbeCalls() {}

    /** Runs a probe on this thread. Any exception means that the service does not respond. */
    static Finding run(Probe probe, Instant now, Duration timeout) {
        try {
            Finding finding = probe.look(now, timeout);
            if (finding == null || finding.code() == null) {
                return Finding.of(StateCode.UNKNOWN, "its probe returned no state");
            }
            Optional<String> detail = Objects.requireNonNullElse(finding.detail(), Optional.empty());
            return new Finding(finding.code(), detail.map(ProbeCalls::shortened));
        } catch (Throwable e) {
            return Finding.of(silent(probe), ProbeScheduler.reason(e));
        }
    }

    private static String shortened(String detail) {
        return detail.length() > MAX_DETAIL_LENGTH ? detail.substring(0, MAX_DETAIL_LENGTH) + "…" : detail;
    }

    /** Returns the state of a service that does not respond; the default if the probe cannot name it. */
    static StateCode silent(Probe probe) {
        try {
            return Objects.requireNonNullElse(probe.silent(), StateCode.SILENT);
        } catch (Throwable e) {
            return StateCode.SILENT;
        }
    }
}
