package io.arewealive.core.remedy;

import io.arewealive.spi.RemedyStyle;

/**
 * An operation that a message recommends, with one text for each {@link RemedyStyle}. {@link Remedies} and
 * {@link StartRemedies} create remedies, and a {@link Wording} chooses the text for a message.
 *
 * @param inApplication the text for an application's administrator, who cannot call Java methods
 * @param endpoint the HTTP request that performs the operation in a Spring Boot application; empty if there is none
 * @param needsQuorum true if the operation is a write
 */
public record Remedy(
        String command,
        String serviceCommand,
        String javaCall,
        String springProperties,
        String inApplication,
        String endpoint,
        boolean needsQuorum) {

    /** Creates a remedy that reads the state of a running node. */
    static Remedy read(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, command, "", false);
    }

    /** Creates a remedy that changes the state of the cluster. */
    static Remedy write(String command, String javaCall) {
        return new Remedy(command, command, javaCall, javaCall, command, "", true);
    }

    /**
     * Creates a remedy that describes how to start a node. The text {@code springProperties} serves two audiences:
     * Spring Boot users, and the administrator of any other application. The text suits both, because it names
     * settings, which every application can use.
     */
    static Remedy start(String command, String serviceCommand, String javaCall, String springProperties) {
        return new Remedy(command, serviceCommand, javaCall, springProperties, springProperties, "", false);
    }

    /** Returns a copy with the path of the operation in the Spring Boot Actuator endpoint. */
    Remedy withEndpoint(String path) {
        String request = (needsQuorum ? "POST " : "") + "/actuator/awa" + path;
        return new Remedy(command, serviceCommand, javaCall, springProperties, inApplication, request, needsQuorum);
    }

    /** Returns a copy whose texts start with a capital letter, for the beginning of a sentence. */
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

    /** Returns the text for an administrator, who reads it in the status or in a monitoring system. */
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
