package io.arewealive.core.fleet.service;

import io.arewealive.core.base.values.ServiceRoles;

/**
 * The configured description of a service.
 *
 * @param kind the purpose of the service, such as {@code database}
 * @param mode the type of the service, such as the product name
 * @param role the service's role among the services of its kind
 * @param cluster the group that the service belongs to; empty if there is none. For a check, the name of the check that
 *     it depends on
 * @param host the host that the service runs on
 */
public record ServiceInfo(String kind, String mode, String role, String cluster, String host) {

    /** The role of the primary service. */
    public static final String MASTER = "master";

    /** The role of a replica. */
    public static final String SLAVE = "slave";

    public ServiceInfo {
        role = ServiceRoles.canonical(role);
    }
}
