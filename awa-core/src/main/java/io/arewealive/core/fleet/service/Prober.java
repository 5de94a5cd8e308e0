package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 * @param bindings empty if its version does not support them
 */
public record Prober(
        NodeId node,
        String name,
        Instant since,
        SortedSet<String> services,
        SortedMap<String, List<String>> actions,
        SortedMap<String, String> fingerprints,
        Optional<SortedSet<String>> unreachable,
        Optional<Bindings> bindings) {

    /**
     * What ties the services of a node to hosts and packages, by their keys.
     *
     * @param local as in {@link Handling#local}; no entry is empty
     * @param packages the names of the packages that run them
     */
    public record Bindings(Map<String, Set<String>> local, Map<String, String> packages) {
        public Bindings {
            local = Collections.unmodifiableSortedMap(new TreeMap<>(local));
            packages = Collections.unmodifiableSortedMap(new TreeMap<>(packages));
        }
    }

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

    /** Returns whether an action, or {@link Handling#PROBE}, is known to concern the host of this node. */
    public boolean isLocal(String what, String key) {
        return bindings.filter(each -> each.local().getOrDefault(key, Set.of()).contains(what))
                .isPresent();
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
