package io.arewealive.core.fleet.rules;

import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.registry.KnownCauses;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.fleet.service.ServiceEvents.CurrentState;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Decides which state the monitoring node stores for a target, and which event it publishes. Not thread-safe. */
final class StateReports {

    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LONG_INTERVAL = Duration.ofMinutes(5);
    private static final Duration PROBE_MARGIN = Duration.ofSeconds(3);

    /**
     * A placeholder for a known cause, such as maintenance, that has just stopped applying. The placeholder keeps
     * suppressing alerts for a short time.
     */
    private static final Optional<String> RECENT_CAUSE = Optional.of("");

    private final ServiceDefinition definition;
    private final boolean mayStop;
    private Flapping flapping = Flapping.NONE;
    private Optional<StateCode> lastCode = Optional.empty();
    private Instant lastHealthy = Instant.EPOCH;
    private boolean isChangeExpected;
    private OptionalLong unexplainedSinceNanos = OptionalLong.empty();
    private OptionalLong lastRewriteNanos = OptionalLong.empty();

    /**
     * Creates the reports for one target.
     *
     * @param mayStop whether the target is a machine that may stop without a request
     */
    StateReports(ServiceDefinition definition, boolean mayStop) {
        this.definition = definition;
        this.mayStop = mayStop;
    }

    /** Excludes the next state change from flap detection, because an action causes that change. */
    void expectChange() {
        isChangeExpected = true;
    }

    /**
     * Returns the record and event to write for a confirmed state, if any.
     *
     * @param failedDependency the known cause, if this target is a check whose dependency is failing
     */
    Optional<ServiceEvents> next(Observation found, Optional<String> failedDependency, FleetView view, long nanos) {
        String key = definition.key();
        Optional<ServiceRecord> before =
                view.records().state(key).map(record -> record.withReplication(Optional.empty()));
        boolean isSame = before.filter(known -> known.code() == found.code()).isPresent();
        if (found.isHealthy()) {
            lastHealthy = view.now();
        }
        Optional<String> cause = found.isHealthy() ? Optional.empty() : failedDependency.or(() -> findCause(view));
        boolean isSettled = isCauseSettled(isSame ? cause : RECENT_CAUSE, nanos);
        if (isSame && !isSettled && before.filter(ServiceRecord::suppressed).isPresent()) {
            cause = RECENT_CAUSE; // keep the alert suppressed, because the target may be about to recover
        }
        boolean isRestarted = view.records()
                .restarts(key)
                .filter(each -> each.series().lasts(view.now()))
                .isPresent();
        detectFlapping(found.code(), before, cause.isPresent() || isRestarted, view.now());
        boolean isUnexpected = definition.level() == Level.INSTANCES
                && !mayStop
                && before.isPresent()
                && before.get().stopsUnexpectedly(found.code(), cause);
        var current = new CurrentState(
                definition.level(),
                definition.name(),
                definition.info(),
                found,
                flapping,
                view.now(),
                isUnexpected,
                new Ties(
                        hasHadNode(before, view),
                        isSwitchable(before, view),
                        definition.handling().endpoint().port(),
                        definition.handling().isRedis()));
        boolean isNew =
                before.isEmpty() && (definition.level() == Level.CHECKS ? !found.isHealthy() : !view.isStartingUp());
        return ServiceEvents.of(before, current, isNew, cause)
                .filter(events -> before.isEmpty()
                        || events.notice().isPresent()
                        || mayRewrite(before.get(), events.record(), nanos));
    }

    private Optional<String> findCause(FleetView view) {
        String key = definition.key();
        return KnownCauses.findCause(key, definition.info().host(), view.records(), view.status(), view.now())
                .or(() -> KnownCauses.findStartup(key, lastHealthy, view.records(), view.status(), view.now()));
    }

    private boolean isSwitchable(Optional<ServiceRecord> before, FleetView view) {
        if (!definition.info().role().equals(ServiceInfo.MASTER)) {
            return false;
        }
        return before.filter(known -> known.ties().isSwitchable()).isPresent()
                || view.records().allProbers().stream().anyMatch(this::changesRoles)
                || (before.isPresent() && view.canPromoteAnother(definition.key()));
    }

    private boolean changesRoles(Prober prober) {
        return Stream.of(ActionType.PROMOTE, ActionType.DEMOTE)
                .anyMatch(type -> prober.can(type.word(), definition.key()));
    }

    private boolean hasHadNode(Optional<ServiceRecord> before, FleetView view) {
        String host = definition.info().host();
        return definition.level() == Level.SERVICES
                && !ServiceHosts.isLoopback(host)
                && (before.filter(known -> known.ties().hasHadNode()
                                        && known.info().host().equals(host))
                                .isPresent()
                        || !ServiceHosts.nodesOn(host, view.status().nodes()).isEmpty());
    }

    /**
     * Returns false while the grace period after a known cause is running, and true otherwise. A known cause, such as a
     * running action or maintenance, explains a failure. When the cause stops applying, the grace period gives the
     * service time to recover. The period lasts one probe interval plus 3 s, and at most 13 s for checks.
     */
    private boolean isCauseSettled(Optional<String> cause, long nanos) {
        if (cause.isPresent()) {
            unexplainedSinceNanos = OptionalLong.empty();
            return true;
        }
        if (unexplainedSinceNanos.isEmpty()) {
            unexplainedSinceNanos = OptionalLong.of(nanos);
        }
        Duration interval = definition.service().interval();
        boolean isShort = definition.level() != Level.CHECKS || interval.compareTo(SHORT_INTERVAL) < 0;
        return nanos - unexplainedSinceNanos.getAsLong()
                > (isShort ? interval : SHORT_INTERVAL).plus(PROBE_MARGIN).toNanos();
    }

    /**
     * Rate-limits writes that change a record's details but not its state. Returns true if such a write is allowed now,
     * and then assumes that the caller makes it.
     *
     * <p>The limit is one write in 10 s. If only numbers in the problem text differ, the limit is one write in 5
     * minutes, because those numbers may change with each probe.
     */
    private boolean mayRewrite(ServiceRecord kept, ServiceRecord now, long nanos) {
        boolean isOther = !kept.hasSameFacts(now) || !withoutNumbers(kept).equals(withoutNumbers(now));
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
     * Updates the flap detection with the current state. On the first call, the current state is compared with the
     * state that the previous monitoring node stored.
     *
     * @param isExplained whether the state has a known cause, or automatic restarts are already being reported; if
     *     true, a state change does not count as flapping
     */
    private void detectFlapping(StateCode now, Optional<ServiceRecord> before, boolean isExplained, Instant at) {
        if (lastCode.isEmpty() && before.filter(ServiceRecord::flapping).isPresent()) {
            flapping = new Flapping(true, List.of(at.toEpochMilli(), at.toEpochMilli()));
        }
        Optional<StateCode> last = lastCode.or(() -> before.map(ServiceRecord::code));
        if (last.filter(code -> code != now).isPresent()) {
            if (!isExplained && !isChangeExpected) {
                flapping = flapping.withChange(at.toEpochMilli());
            }
            isChangeExpected = false;
        } else if (flapping.isSteady(at.toEpochMilli())) {
            flapping = Flapping.NONE;
        }
        lastCode = Optional.of(now);
    }
}
