package io.arewealive.spring;

import io.arewealive.Awa;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;

/** Adds health, endpoint and metrics if the application has their libraries. Spring Boot 3 and 4 have the health API in different packages. */
@Configuration(proxyBeanMethods = false)
class ActuatorConfiguration {

    static final String HEALTH_ENABLED = "${management.health.awa.enabled:${management.health.defaults.enabled:true}}";

    /** Off by default, because each indicator also counts for the health of the whole application. */
    static final String JOIN_ENABLED = "${management.health.awajoin.enabled:false}";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    static class Boot3Health {

        @Bean
        @ConditionalOnExpression(HEALTH_ENABLED)
        @ConditionalOnMissingBean(name = "awaHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator awaHealthIndicator(Optional<Awa> awa) {
            return () -> convert(awa.map(NodeHealth::of).orElse(NodeHealth.DISABLED));
        }

        @Bean
        @ConditionalOnExpression(JOIN_ENABLED)
        @ConditionalOnMissingBean(name = "awaJoinHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator awaJoinHealthIndicator(Optional<Awa> awa) {
            return () -> convert(awa.map(NodeHealth::ofFirstJoin).orElse(NodeHealth.DISABLED));
        }

        private static org.springframework.boot.actuate.health.Health convert(NodeHealth health) {
            return org.springframework.boot.actuate.health.Health.status(health.status())
                    .withDetails(health.details())
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    static class Boot4Health {

        @Bean
        @ConditionalOnExpression(HEALTH_ENABLED)
        @ConditionalOnMissingBean(name = "awaHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator awaHealthIndicator(Optional<Awa> awa) {
            return () -> convert(awa.map(NodeHealth::of).orElse(NodeHealth.DISABLED));
        }

        @Bean
        @ConditionalOnExpression(JOIN_ENABLED)
        @ConditionalOnMissingBean(name = "awaJoinHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator awaJoinHealthIndicator(Optional<Awa> awa) {
            return () -> convert(awa.map(NodeHealth::ofFirstJoin).orElse(NodeHealth.DISABLED));
        }

        private static org.springframework.boot.health.contributor.Health convert(NodeHealth health) {
            return org.springframework.boot.health.contributor.Health.status(health.status())
                    .withDetails(health.details())
                    .build();
        }
    }

    /** Actuator itself decides whether the endpoint is exposed, and with which operations. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.Access")
    @Conditional(IfEnabled.class)
    static class Endpoint {

        @Bean
        @ConditionalOnMissingBean(name = "awaEndpoint")
        @Conditional(FreeEndpointId.class)
        AwaEndpoint awaEndpoint(Awa awa) {
            return new AwaEndpoint(awa);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    @Conditional(IfEnabled.class)
    static class Metrics {

        @Bean
        MeterBinder awaMetrics(ObjectProvider<Awa> awa, ObjectProvider<TaskLifecycle> tasks) {
            return new AwaMetrics(
                    new RecentStatus(SingletonSupplier.of(awa::getObject)),
                    () -> tasks.getObject().jobNames());
        }
    }
}
