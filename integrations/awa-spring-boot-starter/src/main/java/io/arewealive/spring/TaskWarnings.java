package io.arewealive.spring;

import io.arewealive.status.Problem;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.annotation.Profile;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;

/** Logs uses of the annotations that are valid, but rarely do what their author expects. */
final class TaskWarnings {
    private static final Log LOG = LogFactory.getLog("io.arewealive");
    private static final Duration LONG_INTERVAL = Duration.ofMinutes(1);

    private TaskWarnings() {}

    static void log(TaskMethod<?> task, Problem problem) {
        LOG.warn(task.description() + " " + problem.message() + "; " + problem.remedy());
    }

    static void checkProfile(TaskMethod<LeaderOnly> task) {
        if (task.annotation().value().equals(AnnotationUtils.getDefaultValue(LeaderOnly.class))
                && AnnotatedElementUtils.hasAnnotation(task.type(), Profile.class)) {
            LOG.warn(task.description()
                    + " depends on a profile, so it never runs while an instance without that profile is the leader;"
                    + " if there are such instances, give the method its own leadership name");
        }
    }

    static void checkZone(TaskMethod<?> task, JobAttributes job, ZoneId local) {
        if (job.lacksZone() && !local.normalized().equals(ZoneOffset.UTC)) {
            LOG.warn(task.description() + " has no zone, so its schedule uses UTC, whereas @Scheduled would use "
                    + local + "; set the zone attribute");
        }
    }

    static void checkFirstCall(TaskMethod<LeaderOnly> task, UnaryOperator<String> resolver) {
        for (Scheduled each : AnnotatedElementUtils.findMergedRepeatableAnnotations(task.method(), Scheduled.class)) {
            String text;
            try {
                text = resolver.apply(each.fixedRateString() + each.fixedDelayString());
            } catch (RuntimeException e) {
                // Skip the invalid value. If scheduling is enabled, Spring itself reports the value.
                continue;
            }
            String interval = text.isEmpty() ? Long.toString(Math.max(each.fixedRate(), each.fixedDelay())) : text;
            if (each.initialDelay() <= 0 && each.initialDelayString().isEmpty() && isLong(interval, each.timeUnit())) {
                LOG.warn(task.description()
                        + " is first called before there is a leader, so that call is skipped and the next"
                        + " one is a whole interval later; use @ClusterScheduled with fixedRate or fixedDelay instead");
            }
        }
    }

    private static boolean isLong(String interval, TimeUnit unit) {
        try {
            return DurationStyle.detectAndParse(interval, unit.toChronoUnit()).compareTo(LONG_INTERVAL) >= 0;
        } catch (IllegalArgumentException e) {
            return true; // Assume a long interval. Only Spring's scheduler can parse composite durations such as 1h30m.
        }
    }
}
