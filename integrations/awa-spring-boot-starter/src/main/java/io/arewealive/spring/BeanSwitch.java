package io.arewealive.spring;

import org.springframework.core.env.Environment;

/**
 * The properties that decide which of the starter's beans exist. Spring AOT evaluates these conditions at build time.
 */
enum BeanSwitch {
    NODE(IfEnabled.PROPERTY),
    STATUS_PAGE(HttpConfiguration.PATH),
    HEALTH("management.health.awa.enabled"),
    JOIN_HEALTH("management.health.awajoin.enabled");

    final String property;

    BeanSwitch(String property) {
        this.property = property;
    }

    /**
     * Returns true if the environment enables this switch's beans. Throws a {@link RuntimeException} if a property
     * value is invalid.
     */
    boolean isOn(Environment environment) {
        return switch (this) {
            case NODE -> IfEnabled.isEnabled(environment);
            case STATUS_PAGE -> HttpConfiguration.isPathSet(environment);
            case HEALTH -> isTrue(ActuatorConfiguration.HEALTH_ENABLED, environment);
            case JOIN_HEALTH -> isTrue(ActuatorConfiguration.JOIN_ENABLED, environment);
        };
    }

    private static boolean isTrue(String placeholder, Environment environment) {
        return Boolean.parseBoolean(environment.resolvePlaceholders(placeholder).strip());
    }
}
