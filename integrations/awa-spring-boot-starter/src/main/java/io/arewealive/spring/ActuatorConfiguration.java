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
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Adds the health indicators, the Actuator endpoint and the metrics, if the required libraries are on the class path.
 * There are two health configurations, because Spring Boot 3 and 4 have the health API in different packages.
 */
@Configuration(proxyBeanMethods = false)
class ActuatorConfiguration {

    static final String HEALTH_ENABLED = "${management.health.awa.enabled:${management.health.defaults.enabled:true}}";

    /**
     * The condition for the {@code awaJoin} indicator. The indicator is off by default, because every indicator also
     * affects the overall health of the application.
     */
    static final String JOIN_ENABLED = "${management.health.awajoin.enabled:false}";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3Actuator.INDICATOR)
    static class Boot3Health {

        @Bean
        @ConditionalOnExpression(HEALTH_ENABLED)
        @ConditionalOnMissingBean(name = "awaHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator awaHealthIndicator(
                Optional<Awa> awa, Environment environment) {
            boolean isPublic = new WebAccess(environment).areHealthDetailsPublic();
            return () -> convert(awa.map(node -> NodeHealth.of(node, isPublic)).orElse(NodeHealth.DISABLED));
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
    @ConditionalOnClass(name = Boot4Actuator.INDICATOR)
    static class Boot4Health {

        @Bean
        @ConditionalOnExpression(HEALTH_ENABLED)
        @ConditionalOnMissingBean(name = "awaHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator awaHealthIndicator(
                Optional<Awa> awa, Environment environment) {
            boolean isPublic = new WebAccess(environment).areHealthDetailsPublic();
            return () -> convert(awa.map(node -> NodeHealth.of(node, isPublic)).orElse(NodeHealth.DISABLED));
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

    /**
     * Registers the endpoint bean. Actuator decides whether the endpoint is exposed, and which operations are allowed.
     */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.Access")
    @Conditional(IfEnabled.class)
    static class Endpoint {

        @Bean
        @ConditionalOnMissingBean(name = "awaEndpoint")
        @Conditional(FreeEndpointId.class)
        AwaEndpoint awaEndpoint(Awa awa, Environment environment) {
            return new AwaEndpoint(awa, new WebAccess(environment).isActuatorLocal());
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
