package io.arewealive.core.base.values;

/** Translates the synonyms of service roles. */
public final class ServiceRoles {

    private ServiceRoles() {}

    /** Returns {@code master} for {@code primary}, {@code slave} for {@code replica}, and any other role unchanged. */
    public static String canonical(String role) {
        return switch (role) {
            case "primary" -> "master";
            case "replica" -> "slave";
            default -> role;
        };
    }
}
