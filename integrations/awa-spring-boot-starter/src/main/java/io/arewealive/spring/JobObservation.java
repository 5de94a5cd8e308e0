package io.arewealive.spring;

import io.arewealive.failover.JobInterceptor;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;

/**
 * Wraps each job run in the same Micrometer observation that Spring uses for {@code @Scheduled} methods. The
 * observation produces the run's timer and trace.
 */
record JobObservation(ObservationRegistry registry, TaskMethod<?> task) implements JobInterceptor {

    @Override
    public void intercept(String job, JobRun run, JobTask next) throws Exception {
        var context = new ScheduledTaskObservationContext(task.bean().get(), task.method());
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
                .observation(null, new DefaultScheduledTaskObservationConvention(), () -> context, registry)
                .observeChecked(() -> {
                    next.run(run);
                    context.setComplete(true);
                });
    }
}
