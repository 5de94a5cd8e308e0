package io.arewealive.heartbeat;

import io.arewealive.node.Node;
import java.time.Duration;

/**
 * A service to monitor.
 *
 * @param name identifies the service in the whole cluster: nodes that use the same name mean the same service. 1 to
 *     64 letters, digits, {@code .}, {@code _} and {@code -}
 * @param kind the purpose of the service, for example {@code db}
 * @param mode its type, for example {@code mariadb}
 * @param role its role among services of the same kind; {@code na} if not applicable
 * @param cluster the name of its service group (not of the AWA cluster); empty if there is none
 * @param host the host that it runs on
 * @param interval the time between two probes; 1 s to 1 h
 * @param timeout the time limit of a probe; 100 ms to 5 min
 * @param retries the number of further probes that must fail before a failure counts; 0 to 100
 */
public record Service(
        String name,
        String kind,
        String mode,
        String role,
        String cluster,
        String host,
        Duration interval,
        Duration timeout,
        int retries) {

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(3);
    private static final int DEFAULT_RETRIES = 2;
    private static final int MAX_RETRIES = 100;

    public Service {
        Node.requireName(name);
        requireBetween("the interval", interval, Duration.ofSeconds(1), Duration.ofHours(1));
        requireBetween("the timeout", timeout, Duration.ofMillis(100), Duration.ofMinutes(5));
        if (retries < 0 || retries > MAX_RETRIES) {
            throw new IllegalArgumentException("retries must lie between 0 and " + MAX_RETRIES + ", not be " + retries);
        }
    }

    /** Creates a service on this host with default values. */
    public static Service named(String name) {
        return new Service(
                name, "service", "service", "na", "", "127.0.0.1", DEFAULT_INTERVAL, DEFAULT_TIMEOUT, DEFAULT_RETRIES);
    }

    private static void requireBetween(String what, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    what + " must lie between " + least + " and " + most + ", not be " + value);
        }
    }

    /** Returns a copy with another kind and mode: {@code withKind("db", "mariadb")}. */
    public Service withKind(String newKind, String newMode) {
        return new Service(name, newKind, newMode, role, cluster, host, interval, timeout, retries);
    }

    /** Returns a copy with another role in a group of services: {@code withRole("master", "shop")}. */
    public Service withRole(String newRole, String newCluster) {
        return new Service(name, kind, mode, newRole, newCluster, host, interval, timeout, retries);
    }

    /** Returns a copy on another host. */
    public Service withHost(String newHost) {
        return new Service(name, kind, mode, role, cluster, newHost, interval, timeout, retries);
    }

    /** Returns a copy with another interval, timeout and number of retries. */
    public Service withInterval(Duration newInterval, Duration newTimeout, int newRetries) {
        return new Service(name, kind, mode, role, cluster, host, newInterval, newTimeout, newRetries);
    }
}
