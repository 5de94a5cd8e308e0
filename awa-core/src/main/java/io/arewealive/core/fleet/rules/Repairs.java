package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.Evidence;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.problems.Repetitions;
import io.arewealive.heartbeat.StateCode;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The evidence for the repair of one target, and the course of that repair. Not thread-safe. */
final class Repairs {
    private final ServiceDefinition definition;
    private final Optional<Evidence> required;
    private Phase phase = Phase.WATCHING;
    private long phaseEndNanos;
    private Optional<Observation> evidence = Optional.empty();
    private int failuresInRow;
    private boolean isForbidden;
    private Failure failure = new Failure();
    private Repetitions series = Repetitions.NONE;

    private enum Phase {
        WATCHING,
        /** The action of a check runs. */
        ACTING,
        /** It has succeeded, and failures do not count yet. */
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
                ? Optional.of(Evidence.RESTART)
                : handling.action().map(any -> Evidence.ONE_ACTION);
    }

    /** Notes the result of a probe. Returns whether it describes the target; one from the time of a repair does not. */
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
        boolean isEvidence = required.filter(found::justifies).isPresent()
                && !(found.evidence() == Evidence.ONE_ACTION && failure.hasRunForMissingProgram);
        failuresInRow = isEvidence && !isForbidden ? failuresInRow + 1 : 0;
        evidence = Optional.of(found).filter(any -> isEvidence);
        return true;
    }

    /** Returns whether the latest probe has found a failure that a repair might end. */
    boolean hasEvidence() {
        return evidence.isPresent();
    }

    /** Returns the failure if it is confirmed, by probes that all ran while nothing forbade a repair. */
    Optional<Observation> confirmedFailure() {
        return evidence.filter(any -> failuresInRow > definition.service().retries());
    }

    /** Returns whether further probes should follow soon, to confirm a failure. */
    boolean isConfirming() {
        return failuresInRow > 0 && failuresInRow <= definition.service().retries();
    }

    /**
     * Sets whether something forbids a repair. What was observed until its end is no evidence, such as a daemon that an operator was working on.
     *
     * @param note the reason, if people should see it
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

    /** Waits for the next probe. */
    void postpone() {
        evidence = Optional.empty();
    }

    /** Discards the evidence, because an action has changed the target. */
    void startOver() {
        postpone();
        failuresInRow = 0;
    }

    /** Returns whether the latest probe only followed an attempt. The next attempt waits for a regular one. */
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
            failure.hasRunForMissingProgram |= cause.evidence() == Evidence.ONE_ACTION;
            failuresInRow = 0;
        }
    }

    boolean isSettling() {
        return phase == Phase.SETTLING;
    }

    /** Returns whether the action of a check may still end this failure before anyone is alarmed. */
    boolean mayForestallAlarm() {
        return definition.handling().action().isPresent()
                && (phase == Phase.WATCHING ? failure.attempts == 0 && failuresInRow > 0 : failure.attempts == 1);
    }

    /** Returns a confirmed state as people should see it: with the outcome of its repair, or as degraded if it needs repairs again and again. */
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
