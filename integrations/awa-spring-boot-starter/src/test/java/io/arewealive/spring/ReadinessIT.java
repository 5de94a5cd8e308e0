package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.availability.LivenessStateHealthIndicator;
import org.springframework.boot.actuate.availability.ReadinessStateHealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.annotation.Bean;

class ReadinessIT {

    @AutoClose
    private final Applications applications = new Applications();

    static class Probes {
        @Bean
        ReadinessStateHealthIndicator readinessStateHealthIndicator(ApplicationAvailability availability) {
            return new ReadinessStateHealthIndicator(availability);
        }

        @Bean
        LivenessStateHealthIndicator livenessStateHealthIndicator(ApplicationAvailability availability) {
            return new LivenessStateHealthIndicator(availability);
        }
    }

    @Test
    void avoidedInstanceFailsOnlyItsReadinessProbe() {
        List<Class<?>> beans = List.of(ApplicationAvailabilityAutoConfiguration.class, Probes.class);
        var healthy = applications.start(beans, "awa.first=true");
        var sick = applications.start(beans, Applications.joining(healthy), "local.server.port=8080");
        Awa awa = sick.getBean(Awa.class);
        var readiness = sick.getBean(ReadinessStateHealthIndicator.class);
        queueOf(healthy.getBean(Awa.class)).report(HealthResult.UP);
        HealthReporter queue = queueOf(awa);
        queue.report(HealthResult.UP);
        awaiting().until(() -> !awa.peers("http").isEmpty());

        queue.report(HealthResult.down("not connected"));
        awaiting().until(() -> readiness.health().getStatus().equals(Status.OUT_OF_SERVICE));
        assertEquals(
                Status.UP,
                sick.getBean(LivenessStateHealthIndicator.class).health().getStatus());
        assertEquals(
                ReadinessState.ACCEPTING_TRAFFIC,
                sick.getBean(ApplicationAvailability.class).getReadinessState());
        assertEquals("http://127.0.0.1:8080", own(awa).info().tags().get("http"));

        AvailabilityChangeEvent.publish(sick, ReadinessState.REFUSING_TRAFFIC);
        queue.report(HealthResult.UP);
        awaiting().until(() -> own(awa).info().fitness() != Fitness.AVOIDED);
        assertEquals(Status.OUT_OF_SERVICE, readiness.health().getStatus());

        AvailabilityChangeEvent.publish(sick, ReadinessState.ACCEPTING_TRAFFIC);
        assertEquals(Status.UP, readiness.health().getStatus());
    }

    @Test
    void drainedInstanceIsOutOfServiceWhileAnotherTakesTraffic() {
        List<Class<?>> beans = List.of(ApplicationAvailabilityAutoConfiguration.class, Probes.class);
        var other = applications.start(beans, "awa.first=true");
        var drained = applications.start(beans, Applications.joining(other));
        Awa awa = drained.getBean(Awa.class);
        var readiness = drained.getBean(ReadinessStateHealthIndicator.class);
        awaiting().until(() -> awa.status().synced() && OwnNode.of(awa).isPresent());
        awa.drain(Duration.ofMinutes(10), "heap dump");
        awaiting().until(() -> readiness.health().getStatus().equals(Status.OUT_OF_SERVICE));

        AvailabilityChangeEvent.publish(other, ReadinessState.REFUSING_TRAFFIC);

        awaiting().until(() -> readiness.health().getStatus().equals(Status.UP));
    }

    private static HealthReporter queueOf(Awa awa) {
        return awa.healthReporter("queue", HealthOptions.DEFAULT.asEssential());
    }

    private static NodeStatus own(Awa awa) {
        return OwnNode.of(awa).orElseThrow();
    }
}
