package io.arewealive.spring;

import java.util.function.UnaryOperator;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Rejects jobs that Spring's scheduler also calls, on every instance. {@code @Scheduled} is harmless if scheduling is not
 * enabled, or if one of the two schedules is disabled.
 *
 * @param resolver resolves placeholders and expressions
 */
record SpringSchedules(ConfigurableListableBeanFactory beans, UnaryOperator<String> resolver) {

    /** Checks the jobs of all beans whose type is known. */
    void checkAll() {
        if (isEnabled()) {
            TaskMethod.findAll(beans, ClusterScheduled.class).forEach(this::check);
        }
    }

    /** Throws {@link IllegalStateException} if both AWA and Spring schedule the method. */
    void check(TaskMethod<ClusterScheduled> job) {
        var schedules = AnnotatedElementUtils.findMergedRepeatableAnnotations(job.method(), Scheduled.class);
        if (!schedules.isEmpty()
                && isEnabled()
                && isActive(job.annotation().cron())
                && schedules.stream().map(Scheduled::cron).anyMatch(this::isActive)) {
            throw new IllegalStateException(job.description()
                    + " is also @Scheduled, so Spring would call it on every instance as well; remove @Scheduled");
        }
    }

    private boolean isEnabled() {
        return beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, false, false).length > 0;
    }

    private boolean isActive(String cron) {
        return !resolver.apply(cron).equals(Scheduled.CRON_DISABLED);
    }
}
