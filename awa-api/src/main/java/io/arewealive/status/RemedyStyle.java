package io.arewealive.status;

/**
 * How a node names operations in the remedies of its problems and in its error messages. The launcher and the Spring Boot starter choose the
 * style; other applications get {@link #JAVA_CALLS}, unless they pass another one to {@link io.arewealive.AwaBuilder#resource}.
 *
 * <p>Administrators read problems, so these name no methods in any style, but commands, settings, and the paths of the Actuator endpoint.
 */
public enum RemedyStyle {
    /** As commands and options of the launcher. */
    COMMANDS,
    /** As commands for the systemd service of the packages, which is set up by {@code awa join} and takes no options. */
    SERVICE_COMMANDS,
    /** As methods of {@link io.arewealive.Awa} and {@link io.arewealive.AwaBuilder}. */
    JAVA_CALLS,
    /** As properties of a Spring Boot application, as paths of its Actuator endpoint, and as methods of its {@link io.arewealive.Awa} bean. */
    SPRING_PROPERTIES
}
