package io.arewealive.core.fleet.service;

/**
 * The configured description of a service.
 *
 * @param kind its purpose, such as {@code database}
 * @param mode its type, such as the product
 * @param role its role among services of its kind
 * @param cluster the group of services that it belongs to; empty if there is none. For a check, the check that it depends on
 * @param host the host that it runs on
 */
public record ServiceInfo(String kind, String mode, String role, String cluster, String host) {

    /** The role of the primary service. */
    public static final String MASTER = "master";

    /** The role of its replicas. */
    public static final String SLAVE = "slave";
}
