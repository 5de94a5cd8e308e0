package io.arewealive.core.fleet.service;

import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.Service;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A service, instance or check that this node can monitor.
 *
 * @param level the level of the resource
 * @param name the resource name; a check's name includes the node, as in {@code disk/db-1}
 * @param service the description and the probe schedule
 * @param probe determines the state of the resource
 * @param actions the actions that this node can run, by their names in commands
 * @param actionTimeout the maximum time until the service responds, or stops responding, after an action; for a check,
 *     the {@link #probeTimeout}
 * @param fingerprint identifies the probe settings, for comparison with other nodes; may be empty
 * @param handling where this node may act on the resource, and how it repairs the resource
 */
public record ServiceDefinition(
        Level level,
        String name,
        Service service,
        Probe probe,
        Map<String, ServiceAction> actions,
        Duration actionTimeout,
        String fingerprint,
        Handling handling) {

    /** The default of {@link #actionTimeout}. */
    public static final Duration DEFAULT_ACTION_TIMEOUT = Duration.ofMinutes(5);

    public ServiceDefinition {
        actions = Collections.unmodifiableMap(new TreeMap<>(actions));
    }

    /** Creates a definition with the name of the service and without a fingerprint. */
    public ServiceDefinition(
            Level level, Service service, Probe probe, Map<String, ServiceAction> actionsByName, Duration patience) {
        this(level, service.name(), service, probe, actionsByName, patience, "", Handling.NONE);
    }

    /** Returns a copy with a fingerprint of its settings. */
    public ServiceDefinition withFingerprint(String settings) {
        return new ServiceDefinition(level, name, service, probe, actions, actionTimeout, settings, handling);
    }

    public ServiceDefinition with(Handling other) {
        return new ServiceDefinition(level, name, service, probe, actions, actionTimeout, fingerprint, other);
    }

    /** Creates a service without actions. */
    public ServiceDefinition(Service service, Probe probe) {
        this(Level.SERVICES, service, probe, Map.of(), DEFAULT_ACTION_TIMEOUT);
    }

    /** Returns the time limit of the probe. */
    public Duration probeTimeout() {
        return level == Level.CHECKS ? actionTimeout : service.timeout();
    }

    /** Returns the resource key, such as {@code service/web}. */
    public String key() {
        return level.key(name);
    }

    /** Returns whether the other definition has the same description and fingerprint. */
    public boolean isEquivalent(ServiceDefinition other) {
        return service.equals(other.service) && fingerprint.equals(other.fingerprint);
    }

    /**
     * Returns the names of the available actions. A restart is available whenever both stop and start are available.
     */
    public List<String> actionNames() {
        Set<String> words = new TreeSet<>(actions.keySet());
        if (words.containsAll(List.of("start", "stop"))) {
            words.add("restart");
        }
        return List.copyOf(words);
    }

    /** Returns the part of the description that is stored in the cluster. */
    public ServiceInfo info() {
        return new ServiceInfo(service.kind(), service.mode(), service.role(), service.cluster(), service.host());
    }
}
