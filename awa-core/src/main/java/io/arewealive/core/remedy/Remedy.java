package io.arewealive.core.remedy;

import io.arewealive.status.RemedyStyle;

/**
 * An operation that a message advises, in each {@link RemedyStyle}. {@link Remedies} and {@link StartRemedies} create them, and a
 * {@link Wording} puts them into a message.
 *
 * @param inApplication what the administrator of an application can do, who cannot call its methods
 * @param endpoint the request with which a Spring Boot application offers the operation; empty if there is none
 * @param needsQuorum whether the operation is a write
 */
public record Remedy(
        String command,
        String serviceCommand,
        String javaCall,
        String springProperties,
        String inApplication,
        String endpoint,
        boolean needsQuorum) {

    /** An operation that reads the state of a running node. */
    static Remedy read(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, command, "", false);
    }

    /** An operation that changes the state of the cluster. */
    static Remedy write(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, command, "", true);
    }

    /** A way to start a node. The properties of Spring are settings, which every application can have. */
    static Remedy start(String command, String serviceCommand, String javaCall, String springProperties) {
        return new Remedy(command, serviceCommand, javaCall, springProperties, springProperties, "", false);
    }

    /** Returns this remedy with the path at which the endpoint of a Spring Boot application offers it. */
    Remedy withEndpoint(String path) {
        String request = (needsQuorum ? "POST " : "") + "/actuator/awa" + path;
        return new Remedy(command, serviceCommand, javaCall, springProperties, inApplication, request, needsQuorum);
    }

    /** Returns this remedy as the beginning of a sentence. */
    Remedy capitalized() {
        return new Remedy(
                capitalized(command),
                capitalized(serviceCommand),
                capitalized(javaCall),
                capitalized(springProperties),
                capitalized(inApplication),
                endpoint,
                needsQuorum);
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** Returns the text for the caller of a method. */
    String in(RemedyStyle style) {
        return switch (style) {
            case COMMANDS -> command;
            case SERVICE_COMMANDS -> serviceCommand;
            case JAVA_CALLS -> javaCall;
            case SPRING_PROPERTIES -> afterEndpoint(springProperties);
        };
    }

    /** Returns the text for the reader of a console. */
    String forAdministrator(RemedyStyle style) {
        return switch (style) {
            case COMMANDS, SERVICE_COMMANDS -> in(style);
            case JAVA_CALLS -> inApplication;
            case SPRING_PROPERTIES -> afterEndpoint(inApplication);
        };
    }

    private String afterEndpoint(String text) {
        return endpoint.isEmpty() ? text : endpoint + " or " + text;
    }
}
