package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.JobOptions;
import io.arewealive.internal.Interruption;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;

/** Explains why an interrupted run failed, and names the job options that would have changed the outcome. */
final class InterruptionAdvice {

    private static final long MAX_LEASE_SECONDS = Duration.ofHours(1).toSeconds();
    private static final int ROUNDING_SECONDS = 10;

    private InterruptionAdvice() {}

    /**
     * Returns the failure message of an interrupted run.
     *
     * @param outage how long no lease renewal was answered, if that caused the interruption
     */
    static String failure(Interruption cause, Optional<String> thrown, JobOptions options, Optional<Duration> outage) {
        var text = new StringJoiner("; ")
                .add(cause.text() + thrown.map(each -> ": " + each).orElse(""));
        outage.map(InterruptionAdvice::sufficientLease).ifPresent(text::add);
        if (cause == Interruption.TIME_LIMIT && options.retries() > 0) {
            text.add("its work may have completed all the same, so retries with a time limit need an idempotent job");
        } else if (cause != Interruption.TIME_LIMIT && !options.isRerunIfLost()) {
            text.add((options.retries() > 0 ? "retries do not apply: " : "") + "to repeat a run after "
                    + (cause == Interruption.STOPPED ? "a deployment" : "an outage") + ", use withRerunIfLost()");
        }
        return text.toString();
    }

    /** Returns the message of a run that was interrupted because the job's registration was closed. */
    static String withdrawal(Optional<String> thrown) {
        return "it was interrupted because its registration was closed"
                + thrown.map(each -> ": " + each).orElse("");
    }

    private static String sufficientLease(Duration outage) {
        long seconds = (outage.toSeconds() / ROUNDING_SECONDS + 1) * ROUNDING_SECONDS;
        return "the lease could not be renewed for " + outage.toSeconds() + " s, "
                + (seconds > MAX_LEASE_SECONDS
                        ? "which is longer than withLease allows"
                        : "so withLease(Duration.ofSeconds(" + seconds + ")) would have sufficed");
    }
}
