package io.arewealive.spi;

/**
 * How a node refers to operations in problem remedies and error messages. The launcher and the Spring Boot starter
 * choose the style; other applications get {@link #JAVA_CALLS}, unless they pass another style to
 * {@link io.arewealive.AwaBuilder#resource}.
 *
 * <p>Problems are read by administrators, so they never mention Java methods, regardless of the style. They refer to
 * commands, settings and Actuator endpoint paths instead.
 */
public enum RemedyStyle {
    /** As commands and options of the launcher. */
    COMMANDS,
    /**
     * As commands for the systemd service that the system packages install. The service is set up by {@code awa join}
     * and takes no options.
     */
    SERVICE_COMMANDS,
    /** As methods of {@link io.arewealive.Awa} and {@link io.arewealive.AwaBuilder}. */
    JAVA_CALLS,
    /**
     * As properties of a Spring Boot application, as paths of its Actuator endpoint, and as methods of its
     * {@link io.arewealive.Awa} bean.
     */
    SPRING_PROPERTIES
}
