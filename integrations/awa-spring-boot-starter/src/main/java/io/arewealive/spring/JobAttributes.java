package io.arewealive.spring;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Reads the attributes of an annotated job.
 *
 * @param resolver resolves placeholders and expressions
 */
record JobAttributes(ClusterScheduled job, UnaryOperator<String> resolver) {
    /** Returns the schedule; empty if the job is disabled. */
    Optional<Schedule> schedule() {
        List<String> given = Stream.of(job.cron(), job.fixedRate(), job.fixedDelay())
                .flatMap(each -> text(each).stream())
                .toList();
        if (given.size() != 1) {
            throw new IllegalArgumentException("exactly one of cron, fixedRate and fixedDelay must be set");
        }
        if (given.contains(Scheduled.CRON_DISABLED)) {
            return Optional.empty();
        }
        Schedule schedule = text(job.cron()).isPresent()
                ? Schedule.cron(given.get(0), ZoneId.of(text(job.zone()).orElse("UTC")))
                : Schedule.every(DurationStyle.detectAndParse(given.get(0)));
        return Optional.of(job.skipMissed() ? schedule.skippingMissed() : schedule);
    }

    JobOptions options() {
        JobOptions options = JobOptions.DEFAULT.withRetries(
                job.retries(), duration(job.retryDelay()).orElse(Duration.ZERO));
        options = duration(job.lease()).map(options::withLease).orElse(options);
        options = duration(job.timeLimit()).map(options::withTimeLimit).orElse(options);
        options = job.rerunIfLost() ? options.withRerunIfLost() : options;
        return text(job.fixedDelay()).isPresent() ? options.withFixedDelay() : options;
    }

    /** Returns true if the job has no time zone although its cron expression restricts the hours or days. */
    boolean lacksZone() {
        return text(job.zone()).isEmpty()
                && text(job.cron())
                        .filter(cron -> !cron.strip().matches("@hourly|.*(\\s+[*?]){4}"))
                        .isPresent();
    }

    private Optional<Duration> duration(String attribute) {
        return text(attribute).map(DurationStyle::detectAndParse);
    }

    private Optional<String> text(String attribute) {
        return Optional.of(resolver.apply(attribute)).filter(text -> !text.isEmpty());
    }
}
