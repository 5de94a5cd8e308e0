package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.UnitState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether an automatic restart must wait because the failing service may just be starting or stopping. If the
 * service has a systemd unit, the unit's state is used. A wait is limited to the action timeout, even if systemd keeps
 * restarting the unit. Not thread-safe.
 */
final class RestartDelay {

    private static final long POLL_NANOS = Duration.ofSeconds(2).toNanos();

    private final boolean hasUnits;
    private final long timeoutNanos;
    private UnitState unit = new UnitState.Unknown();
    private boolean isAsking;
    private boolean isOutdated;
    private long answerNanos;
    private OptionalLong servedNanos = OptionalLong.empty();
    private OptionalLong changingSinceNanos = OptionalLong.empty();

    RestartDelay(ServiceDefinition service) {
        this.hasUnits = service.handling().units().isPresent();
        this.timeoutNanos = service.actionTimeout().toNanos();
    }

    void observed(Observation found, long nanos) {
        isOutdated = hasUnits;
        if (found.serves()) {
            servedNanos = OptionalLong.of(nanos);
            unit = new UnitState.Unknown();
            changingSinceNanos = OptionalLong.empty();
        }
    }

    /**
     * Returns true if systemd should be queried now, which is after each failed probe and periodically during a wait.
     * The caller must then call {@link #answered} with the result.
     */
    boolean beginsQuery(long nanos) {
        boolean isPollDue = ofUnit(nanos).isPresent() && nanos - answerNanos >= POLL_NANOS;
        if (isAsking || !(isOutdated || isPollDue)) {
            return false;
        }
        isAsking = true;
        return true;
    }

    void answered(UnitState state, long nanos) {
        unit = state;
        isAsking = false;
        isOutdated = false;
        answerNanos = nanos;
        changingSinceNanos = describeChange(nanos).isPresent()
                ? OptionalLong.of(changingSinceNanos.orElse(nanos))
                : OptionalLong.empty();
    }

    /** Returns whether systemd has answered since the latest probe, or need not be asked. */
    boolean isUpToDate() {
        return !isOutdated;
    }

    /** Returns why a restart must wait. */
    Optional<String> reason(long failingSinceNanos, long nanos) {
        // If systemd has given no answer and no probe has found the service serving yet, delay the restart. The service
        // and this node may be starting together after a reboot.
        if (unit instanceof UnitState.Unknown && servedNanos.isEmpty() && nanos - failingSinceNanos < timeoutNanos) {
            return Optional.of("it may still be starting");
        }
        return ofUnit(nanos);
    }

    private Optional<String> ofUnit(long nanos) {
        return nanos - changingSinceNanos.orElse(nanos) < timeoutNanos ? describeChange(nanos) : Optional.empty();
    }

    private Optional<String> describeChange(long nanos) {
        if (unit instanceof UnitState.Changing changing) {
            return Optional.of("systemd is starting or stopping " + changing.unit());
        }
        // Also wait for a recently activated unit, because a unit with Type=simple is active long before its daemon
        // responds.
        if (unit instanceof UnitState.Active active
                && !hasServedSince(active.sinceNanos())
                && isRecent(active.sinceNanos(), nanos)) {
            return Optional.of(active.unit() + " may still be starting");
        }
        return Optional.empty();
    }

    private boolean hasServedSince(long nanos) {
        return servedNanos.isPresent() && servedNanos.getAsLong() - nanos > 0;
    }

    private boolean isRecent(long thenNanos, long nanos) {
        return nanos - thenNanos >= 0 && nanos - thenNanos < timeoutNanos;
    }
}
