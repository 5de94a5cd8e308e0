package io.arewealive.core.consensus.bootstrap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Limits the wait for addresses at which an existing cluster may be running. Each address has its own time limit,
 * because a DNS name can gain addresses at any time. Called from the node's loop only.
 */
final class AddressWait {

    /** How long an address that does not answer delays the bootstrap. */
    static final Duration LIMIT = Duration.ofSeconds(60);

    /** For each entry of the list, its unanswered addresses and the time at which the wait for each one began. */
    private final Map<String, Map<String, Long>> entries = new TreeMap<>();

    /** Waits for all entries. An entry stands for its own addresses until its name has been resolved. */
    AddressWait(List<String> places, long nowNanos) {
        places.forEach(place -> entries.put(place, new TreeMap<>(Map.of(place, nowNanos))));
    }

    /** Replaces the unanswered addresses of an entry. Ignores an entry that is not in the list. */
    void setUnanswered(String place, Set<String> addresses, long nowNanos) {
        Map<String, Long> sinceNanos = entries.get(place);
        if (sinceNanos != null) {
            sinceNanos.keySet().retainAll(addresses);
            addresses.forEach(address -> sinceNanos.putIfAbsent(address, nowNanos));
        }
    }

    /** Restarts the time limit of all unanswered addresses. */
    void restart(long nowNanos) {
        entries.values().forEach(sinceNanos -> sinceNanos.replaceAll((address, previous) -> nowNanos));
    }

    /**
     * Describes the addresses whose time limit has not expired.
     *
     * @param present the entries that are known to belong to nodes without a cluster
     */
    List<String> awaited(List<String> present, long nowNanos) {
        List<String> awaited = new ArrayList<>();
        entries.forEach((place, sinceNanos) -> sinceNanos.forEach((address, since) -> {
            if (!present.contains(place) && nowNanos - since < LIMIT.toNanos()) {
                awaited.add(address.equals(place) ? place : address + " (" + place + ")");
            }
        }));
        return awaited;
    }
}
