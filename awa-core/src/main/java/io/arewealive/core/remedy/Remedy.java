package io.arewealive.core.remedy;

import io.arewealive.status.RemedyStyle;

/**
 * An operation that a message advises, in each {@link RemedyStyle}. {@link Remedies} and {@link StartRemedies} create them, and a
 * {@link Wording} puts them into a message.
 *
 * @param needsQuorum whether the operation is a write
 */
public record Remedy(
        String command, String serviceCommand, String javaCall, String springProperties, boolean needsQuorum) {

    /** An operation that reads the state of a running node. */
    static Remedy read(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, false);
    }

    /** An operation that changes the state of the cluster. */
    static Remedy write(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, true);
    }

    /** A way to start a node. */
    static Remedy start(String command, String serviceCommand, String javaCall, String springProperties) {
        return new Remedy(command, serviceCommand, javaCall, springProperties, false);
    }

    /** Returns this remedy with the path at which the endpoint of a Spring Boot application offers it. */
    Remedy withEndpoint(String path) {
        return new Remedy(
                command,
                serviceCommand,
                javaCall,
                (needsQuorum ? "POST " : "") + "/actuator/awa" + path + " or " + javaCall,
                needsQuorum);
    }

    /** Returns this remedy as the beginning of a sentence. */
    Remedy capitalized() {
        return new Remedy(
                capitalized(command),
                capitalized(serviceCommand),
                capitalized(javaCall),
                capitalized(springProperties),
                needsQuorum);
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    String in(RemedyStyle style) {
        return switch (style) {
            case COMMANDS -> command;
            case SERVICE_COMMANDS -> serviceCommand;
            case JAVA_CALLS -> javaCall;
            case SPRING_PROPERTIES -> springProperties;
        };
    }
}
