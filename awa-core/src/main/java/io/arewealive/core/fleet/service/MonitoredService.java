package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A service that this node monitors or could monitor. All methods except {@link #definition} are called only by the thread of {@code
 * ServiceMonitor}.
 */
public final class MonitoredService {

    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LONG_INTERVAL = Duration.ofMinutes(5);
    private static final Duration PROBE_MARGIN = Duration.ofSeconds(3);

    private final ServiceDefinition definition;
    private ProbeResults results;
    private Flapping flapping = Flapping.NONE;
    private Optional<StateCode> confirmed = Optional.empty();
    private boolean isExpected;
    private OptionalLong lastProbeNanos = OptionalLong.empty();
    private OptionalLong failingSinceNanos = OptionalLong.empty();
    private OptionalLong unexplainedSinceNanos = OptionalLong.empty();
    private OptionalLong lastRewriteNanos = OptionalLong.empty();

    public MonitoredService(ServiceDefinition definition) {
        this.definition = definition;
        this.results = new ProbeResults(definition.service().retries());
    }

    public ServiceDefinition definition() {
        return definition;
    }

    public ProbeResults results() {
        return results;
    }

    public Flapping flapping() {
        return flapping;
    }

    /** Discards all results, because another node has monitored the service since the last probe. */
    public void reset() {
        results = new ProbeResults(definition.service().retries());
        flapping = Flapping.NONE;
        confirmed = Optional.empty();
        lastProbeNanos = OptionalLong.empty();
        failingSinceNanos = OptionalLong.empty();
        unexplainedSinceNanos = OptionalLong.empty();
    }

    /**
     * Accepts the next result without retries, and does not count the next change as flapping, because an action is changing the service.
     */
    public void expectChange() {
        results.expectChange();
        isExpected = true;
    }

    /** Adds the result of a probe. */
    public void addResult(Finding finding, long nanos) {
        results.add(finding);
        lastProbeNanos = OptionalLong.of(nanos);
        if (finding.code() == StateCode.RUNNING) {
            failingSinceNanos = OptionalLong.empty();
        } else if (failingSinceNanos.isEmpty()) {
            failingSinceNanos = lastProbeNanos;
        }
    }

    /** Returns whether the confirmed state is that of a failed check. */
    public boolean isFailed() {
        return results.confirmed()
                .filter(finding -> ServiceRecord.isFailedCheck(finding.code()))
                .isPresent();
    }

    /** Returns whether the state of this service is confirmed by a probe that ran after the other service began to fail. */
    public boolean isKnownSince(MonitoredService other) {
        return !results.isInDoubt()
                && lastProbeNanos.isPresent()
                && lastProbeNanos.getAsLong() - other.failingSinceNanos.orElse(lastProbeNanos.getAsLong()) >= 0;
    }

    /**
     * Returns false while a cause that suppressed the alert has only just ended: the service may be about to recover from an action or a
     * maintenance. That takes one probe interval and 3 s, for checks at most 13 s in total.
     *
     * @param cause the current cause; if there is one, the result is true
     */
    public boolean isCauseSettled(Optional<String> cause, long nanos) {
        if (cause.isPresent()) {
            unexplainedSinceNanos = OptionalLong.empty();
            return true;
        }
        if (unexplainedSinceNanos.isEmpty()) {
            unexplainedSinceNanos = OptionalLong.of(nanos);
        }
        Duration look = definition.service().interval();
        boolean isShort = definition.level() != Level.CHECKS || look.compareTo(SHORT_INTERVAL) < 0;
        return nanos - unexplainedSinceNanos.getAsLong()
                > (isShort ? look : SHORT_INTERVAL).plus(PROBE_MARGIN).toNanos();
    }

    /**
     * Returns whether a change of anything but the state may be written now, and if so, assumes that it is written. This is limited to once
     * in 10 s, or once in 5 minutes if only numbers in the problem differ, because these may change with each probe.
     *
     * @param kept the stored record
     * @param now the record that would replace it
     */
    public boolean mayRewrite(ServiceRecord kept, ServiceRecord now, long nanos) {
        boolean isOther =
                !kept.info().equals(now.info()) || !withoutNumbers(kept).equals(withoutNumbers(now));
        if (lastRewriteNanos.isPresent()
                && nanos - lastRewriteNanos.getAsLong() < (isOther ? SHORT_INTERVAL : LONG_INTERVAL).toNanos()) {
            return false;
        }
        lastRewriteNanos = OptionalLong.of(nanos);
        return true;
    }

    private static String withoutNumbers(ServiceRecord record) {
        return record.problem().orElse("").replaceAll("\\d+", "");
    }

    /**
     * Updates the confirmed state and the flap detection. A change from the state that the previous node stored counts, too.
     *
     * @param isExplained whether the state has a known cause; such a change does not count as flapping
     */
    public void confirmed(StateCode now, Optional<ServiceRecord> before, boolean isExplained, Instant at) {
        if (confirmed.isEmpty() && before.filter(ServiceRecord::flapping).isPresent()) {
            flapping = new Flapping(true, List.of(at.toEpochMilli(), at.toEpochMilli()));
        }
        Optional<StateCode> last = confirmed.or(() -> before.map(ServiceRecord::code));
        if (last.filter(code -> code != now).isPresent()) {
            if (!isExplained && !isExpected) {
                flapping = flapping.withChange(at.toEpochMilli());
            }
            isExpected = false;
        } else if (flapping.isSteady(at.toEpochMilli())) {
            flapping = Flapping.NONE;
        }
        confirmed = Optional.of(now);
    }
}
