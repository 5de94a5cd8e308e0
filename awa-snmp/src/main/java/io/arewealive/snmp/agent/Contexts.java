package io.arewealive.snmp.agent;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.snmp4j.smi.OctetString;

/**
 * The SNMP contexts of an agent, one for each cluster and named after it. The oldest context also serves as the default
 * context, whose name is empty. Thread-safe.
 */
final class Contexts {

    private final Map<String, Context> byName = new LinkedHashMap<>();
    private volatile Map<OctetString, Context> published = Map.of();

    synchronized void add(String name, Context context) {
        if (byName.putIfAbsent(name, context) != null) {
            throw new IllegalStateException(
                    "this SNMP agent already exposes a cluster " + name + "; give the other instance its own agent");
        }
        publish();
    }

    synchronized void remove(String name) {
        byName.remove(name);
        publish();
    }

    synchronized boolean isEmpty() {
        return byName.isEmpty();
    }

    Optional<Context> find(OctetString name) {
        return Optional.ofNullable(published.get(name));
    }

    private void publish() {
        Map<OctetString, Context> all = new java.util.HashMap<>();
        byName.forEach((name, context) -> all.put(octets(name), context));
        byName.values().stream().findFirst().ifPresent(first -> all.put(new OctetString(), first));
        published = Map.copyOf(all);
    }

    private static OctetString octets(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return new OctetString(bytes);
    }
}
