package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A node that can monitor services and instances.
 *
 * @param node its id
 * @param name its name
 * @param since when it first reported this
 * @param services the keys of the services, instances and checks that it knows
 * @param actions the actions that it can run, by the keys of their targets
 * @param fingerprints of the probe settings, by key; contains no entry for resources without a fingerprint
 * @param unreachable the keys of the services that it cannot reach while another node may; empty if its version does not support this
 */
public record Prober(
        NodeId node,
        String name,
        Instant since,
        SortedSet<String> services,
        SortedMap<String, List<String>> actions,
        SortedMap<String, String> fingerprints,
        Optional<SortedSet<String>> unreachable) {

    /** Copies the collections. */
    public Prober {
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
        actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
        fingerprints = Collections.unmodifiableSortedMap(new TreeMap<>(fingerprints));
        unreachable = unreachable.map(keys -> Collections.unmodifiableSortedSet(new TreeSet<>(keys)));
    }

    /** Returns whether it can run this action on the resource with this key. */
    public boolean can(String action, String key) {
        return actions.getOrDefault(key, List.of()).contains(action);
    }

    /** Returns whether it has reported that it cannot reach this service. */
    public boolean cannotReach(String key) {
        return unreachable.filter(keys -> keys.contains(key)).isPresent();
    }

    /**
     * Returns the node that monitors a service, chosen by rendezvous hashing among those that can reach it, or among all if none can. All
     * nodes get the same result without communication, and the services of a failed node are spread over the remaining nodes ("A Name-Based
     * Mapping Scheme for Rendezvous", Thaler and Ravishankar, 1996).
     */
    public static Optional<Prober> of(String service, Collection<Prober> available) {
        boolean isAgreed = available.stream()
                .filter(each -> each.services().contains(service))
                .allMatch(each -> each.unreachable().isPresent()); // all nodes must choose the same one
        return available.stream()
                .filter(each -> each.services().contains(service))
                .max(Comparator.comparing((Prober each) -> !(isAgreed && each.cannotReach(service)))
                        .thenComparing(each -> RendezvousHash.of(service, each.node()))
                        .thenComparing(Prober::node));
    }
}
