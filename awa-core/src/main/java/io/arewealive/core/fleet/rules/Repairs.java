package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.heartbeat.StateCode;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Collects the evidence that one target needs a repair, and tracks the progress of that repair. Not thread-safe. */
final class Repairs {
    private final ServiceDefinition definition;
    private final Optional<JustifiedRepair> required;
    private Phase phase = Phase.WATCHING;
    private long phaseEndNanos;
    private Optional<Observation> repairableFailure = Optional.empty();
    private int failuresInRow;
    private boolean isForbidden;
    private Failure failure = new Failure();
    private FailureSeries series = FailureSeries.NONE;

    private enum Phase {
        WATCHING,
        /** The check's repair action is running. */
        ACTING,
        /** The repair action has succeeded, and probe failures are ignored for a short time. */
        SETTLING
    }

    /** What has happened since the target was last healthy. */
    private static final class Failure {
        private int attempts;
        private boolean hasRun;
        private boolean hasRunForMissingProgram;
        private OptionalLong lastAttemptNanos = OptionalLong.empty();
        private Optional<String> note = Optional.empty();
    }

    Repairs(ServiceDefinition definition) {
        this.definition = definition;
        Handling handling = definition.handling();
        this.required = handling.restarts()
                ? Optional.of(JustifiedRepair.RESTART)
                : handling.action().map(any -> JustifiedRepair.ONE_ACTION);
    }

    /**
     * Records a probe result. Returns false if the result must be ignored, because a repair action is running or the
     * target is still settling after one.
     */
    boolean observed(Observation found, long nanos, Instant now) {
        if (phase == Phase.ACTING || (phase == Phase.SETTLING && !found.isHealthy() && nanos - phaseEndNanos < 0)) {
            return false;
        }
        phase = Phase.WATCHING;
        if (found.isHealthy()) {
            series = failure.hasRun ? series.with(now) : series;
            failure = new Failure();
            isForbidden = false;
        }
        boolean isRepairable = required.filter(found::justifies).isPresent()
                && !(found.justifiedRepair() == JustifiedRepair.ONE_ACTION && failure.hasRunForMissingProgram);
        failuresInRow = isRepairable && !isForbidden ? failuresInRow + 1 : 0;
        repairableFailure = isRepairable ? Optional.of(found) : Optional.empty();
        return true;
    }

    /** Returns true if the latest probe found a failure that a repair might fix. */
    boolean hasRepairableFailure() {
        return repairableFailure.isPresent();
    }

    /**
     * Returns the latest failure if enough consecutive probes have confirmed it. Only probes that ran while a repair
     * was allowed count.
     */
    Optional<Observation> confirmedFailure() {
        return failuresInRow > definition.service().retries() ? repairableFailure : Optional.empty();
    }

    /** Returns whether further probes should follow soon, to confirm a failure. */
    boolean isConfirming() {
        return failuresInRow > 0 && failuresInRow <= definition.service().retries();
    }

    /**
     * Sets whether a repair is currently forbidden. Failures that are observed while it is forbidden do not count
     * toward a repair, because, for example, an operator may be working on the daemon.
     *
     * @param note the reason, if it should be shown to operators
     */
    void setForbidden(boolean now, Optional<String> note) {
        if (now || isForbidden) {
            failure.note = note;
        }
        isForbidden = now;
        failuresInRow = now ? 0 : failuresInRow;
    }

    boolean isForbidden() {
        return isForbidden;
    }

    /** Discards the current evidence, so that no repair starts before the next probe. */
    void postpone() {
        repairableFailure = Optional.empty();
    }

    /** Discards the evidence, because an action has changed the target. */
    void startOver() {
        postpone();
        failuresInRow = 0;
    }

    /**
     * Returns true if the last repair attempt finished less than half a probe interval ago. The caller then postpones
     * the next attempt until a regular probe has failed. The probe that directly follows an attempt must not trigger
     * another attempt.
     */
    boolean hasJustTried(long nanos) {
        return failure.lastAttemptNanos.isPresent()
                && nanos - failure.lastAttemptNanos.getAsLong()
                        < definition.service().interval().toNanos() / 2;
    }

    void actionBegins() {
        phase = Phase.ACTING;
        failure.attempts++;
        postpone();
    }

    void actionEnded(Observation cause, CheckRepair.Result result, long nanos) {
        phase = result.outcome() == CheckRepair.Outcome.SUCCEEDED ? Phase.SETTLING : Phase.WATCHING;
        phaseEndNanos = nanos + RepairRules.SETTLE_TIME.toNanos();
        failure.lastAttemptNanos = OptionalLong.of(nanos);
        failure.note = Optional.of("its action: " + result.text());
        if (result.outcome() != CheckRepair.Outcome.NOT_RUN) {
            failure.hasRun = true;
            failure.hasRunForMissingProgram |= cause.justifiedRepair() == JustifiedRepair.ONE_ACTION;
            failuresInRow = 0;
        }
    }

    boolean isSettling() {
        return phase == Phase.SETTLING;
    }

    /**
     * Returns true if a check's failure should not be reported yet, because the first run of its repair action may
     * still fix the failure.
     */
    boolean mayForestallAlarm() {
        return definition.handling().action().isPresent()
                && (phase == Phase.WATCHING ? failure.attempts == 0 && failuresInRow > 0 : failure.attempts == 1);
    }

    /**
     * Returns the confirmed state as it should be reported. A failure gets a note about its repair, and a healthy
     * target is reported as degraded if it has needed too many repairs recently.
     */
    Observation describe(Observation confirmed, Instant now) {
        if (!confirmed.isHealthy()) {
            return failure.note
                    .map(note -> confirmed.with(confirmed.code(), Optional.of(confirmed.text() + "; " + note)))
                    .orElse(confirmed);
        }
        return series.areTooMany(now)
                ? confirmed.with(
                        StateCode.DEGRADED,
                        Optional.of("it was repaired " + series.count()
                                + " times, each within ten minutes of the previous one"))
                : confirmed;
    }
}
