package io.arewealive.core.fleet.probe;

import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.part.Registration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The probe providers of this node by kind: those on the class path, and those that the application has added.
 * Thread-safe.
 */
public final class ProbeTypes {

    private final Map<String, ProbeProvider> added = new ConcurrentHashMap<>();
    private volatile Map<String, ProbeProvider> found = Map.of();

    /**
     * Returns all providers. The class path is searched on the first call, because searching earlier would delay
     * startup.
     */
    public Map<String, ProbeProvider> all() {
        if (found.isEmpty()) {
            found = Map.copyOf(ServiceSettings.probeProviders());
        }
        Map<String, ProbeProvider> all = new TreeMap<>(found);
        all.putAll(added);
        return all;
    }

    /** See {@link io.arewealive.heartbeat.Monitoring#addProbeType}. */
    public Registration add(ProbeProvider provider) {
        added.put(provider.kind(), provider);
        return () -> added.remove(provider.kind(), provider);
    }
}
