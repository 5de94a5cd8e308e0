package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobInterceptor;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

class JobContextIT {

    static class Reports {
        final SimpleMeterRegistry meters = new SimpleMeterRegistry();
        final ObservationRegistry observations = ObservationRegistry.create();
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Bean
        ObservationRegistry observations() {
            observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
            return observations;
        }

        @Bean
        JobInterceptor audit() {
            return (job, run, next) -> {
                calls.add(job);
                next.run(run);
            };
        }

        @ClusterScheduled(name = "report:acme", fixedRate = "1s")
        void write() {
            calls.add(observations.getCurrentObservation().getContext().getName());
            if (calls.size() == 2) {
                throw new IllegalStateException("expected by this test");
            }
        }
    }

    @Test
    void runHasTheObservationOfAScheduledMethodAndPassesInterceptorBeans() {
        try (var applications = new Applications()) {
            Reports reports =
                    applications.start(List.of(Reports.class), "awa.first=true").getBean(Reports.class);

            for (String outcome : List.of("ERROR", "SUCCESS")) {
                awaiting()
                        .until(() -> reports.meters
                                        .find("tasks.scheduled.execution")
                                        .tags("code.function", "write", "outcome", outcome)
                                        .timer()
                                != null);
            }
            assertEquals(
                    List.of("report:acme", "tasks.scheduled.execution"),
                    List.copyOf(reports.calls).subList(0, 2));
        }
    }
}
