package io.arewealive.spring;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.actuate.availability.ReadinessStateHealthIndicator;
import org.springframework.boot.actuate.health.CompositeHealthContributor;
import org.springframework.boot.actuate.health.HealthContributor;
import org.springframework.boot.actuate.health.HealthContributorNameFactory;
import org.springframework.boot.actuate.health.HealthContributorRegistry;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.NamedContributors;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/** Uses the health API of Spring Boot 3. Call this class only if {@link #INDICATOR} is on the class path. */
final class Boot3Actuator {

    static final String INDICATOR = "org.springframework.boot.actuate.health.HealthIndicator";
    static final String READINESS = "org.springframework.boot.actuate.availability.ReadinessStateHealthIndicator";

    private Boot3Actuator() {}

    /**
     * Returns all indicators. The registry includes adapters for the reactive indicators, but exists only if the health
     * endpoint is available.
     */
    static List<Contributor> contributors(ListableBeanFactory beans) {
        HealthContributorRegistry registry =
                beans.getBeanProvider(HealthContributorRegistry.class).getIfUnique();
        if (registry != null) {
            return members("", registry).toList();
        }
        return beans.getBeansOfType(HealthContributor.class).entrySet().stream()
                .flatMap(bean -> flatten(HealthContributorNameFactory.INSTANCE.apply(bean.getKey()), bean.getValue()))
                .toList();
    }

    private static Stream<Contributor> members(String prefix, NamedContributors<HealthContributor> group) {
        return group.stream().flatMap(member -> flatten(prefix + member.getName(), member.getContributor()));
    }

    private static Stream<Contributor> flatten(String path, HealthContributor contributor) {
        if (contributor instanceof CompositeHealthContributor composite) {
            return members(path + ".", composite);
        }
        if (contributor instanceof HealthIndicator indicator) {
            return Stream.of(new Contributor(
                    path, () -> indicator.getHealth(false).getStatus().getCode()));
        }
        return Stream.empty();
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
