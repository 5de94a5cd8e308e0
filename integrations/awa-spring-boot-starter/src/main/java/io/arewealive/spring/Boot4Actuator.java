package io.arewealive.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.application.ReadinessStateHealthIndicator;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthContributors;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.HealthContributorRegistry;
import org.springframework.boot.health.registry.ReactiveHealthContributorRegistry;

/** Uses the health API of Spring Boot 4. Call this class only if {@link #INDICATOR} is on the class path. */
final class Boot4Actuator {

    static final String INDICATOR = "org.springframework.boot.health.contributor.HealthIndicator";
    static final String READINESS = "org.springframework.boot.health.application.ReadinessStateHealthIndicator";

    private Boot4Actuator() {}

    /** Returns the blocking and the reactive indicators. If both kinds have the same name, the blocking one counts. */
    static List<Contributor> contributors(ListableBeanFactory beans) {
        Stream<HealthContributors> blocking =
                beans.getBeanProvider(HealthContributorRegistry.class).stream().map(HealthContributors.class::cast);
        Stream<HealthContributors> reactive = beans.getBeanProvider(ReactiveHealthContributorRegistry.class).stream()
                .map(ReactiveHealthContributorRegistry::asHealthContributors);
        Map<String, HealthContributor> byName = new LinkedHashMap<>();
        Stream.concat(blocking, reactive)
                .flatMap(HealthContributors::stream)
                .forEach(member -> byName.putIfAbsent(member.name(), member.contributor()));
        return byName.entrySet().stream()
                .flatMap(member -> flatten(member.getKey(), member.getValue()))
                .toList();
    }

    private static Stream<Contributor> flatten(String path, HealthContributor contributor) {
        if (contributor instanceof CompositeHealthContributor composite) {
            return composite.stream().flatMap(member -> flatten(path + "." + member.name(), member.contributor()));
        }
        if (contributor instanceof HealthIndicator indicator) {
            return Stream.of(new Contributor(path, () -> statusOf(indicator)));
        }
        return Stream.empty();
    }

    private static String statusOf(HealthIndicator indicator) {
        Health health = indicator.health(false);
        return health == null ? "UNKNOWN" : health.getStatus().getCode();
    }

    /** Returns a {@code readinessState} indicator that also refuses traffic while the node is not ready for it. */
    static Object readinessIndicator(ApplicationAvailability availability, BooleanSupplier isUnready) {
        return new ReadinessStateHealthIndicator(availability) {
            @Override
            protected AvailabilityState getState(ApplicationAvailability application) {
                return isUnready.getAsBoolean() ? ReadinessState.REFUSING_TRAFFIC : application.getReadinessState();
            }
        };
    }
}
