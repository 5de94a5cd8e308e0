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
 * @param node the node id
 * @param name the node name
 * @param since when the node first stored this record
 * @param services the keys of the services, instances and checks that the node knows
 * @param actions the actions that the node can run, by the keys of their targets
 * @param fingerprints the fingerprints of the probe settings, by key; contains no entry for resources without a
 *     fingerprint
 * @param unreachable the keys of the services that the node cannot reach, although another node might; empty if the
 *     node's version does not report them
 * @param bindings the host and package bindings; empty if the node's version does not report them
 * @param stored the keys of the services that the node knows only from their stored definitions
 * @param faults the faults of the services that each instance probes itself, by key; contains no {@link Fault#NONE}.
 *     Empty if the node's version does not report them
 */
public record Prober(
        NodeId node,
        String name,
        Instant since,
        SortedSet<String> services,
        SortedMap<String, List<String>> actions,
        SortedMap<String, String> fingerprints,
        Optional<SortedSet<String>> unreachable,
        Optional<Bindings> bindings,
        SortedSet<String> stored,
        Optional<SortedMap<String, Fault>> faults) {

    /**
     * Describes how a node's services are bound to its host and to failover packages. Both maps use the service key.
     *
     * @param local the host-local actions, as in {@link Handling#local}; contains no empty sets
     * @param packages the names of the packages that run the services
     */
    public record Bindings(Map<String, Set<String>> local, Map<String, String> packages) {
        public Bindings {
            local = Collections.unmodifiableSortedMap(new TreeMap<>(local));
            packages = Collections.unmodifiableSortedMap(new TreeMap<>(packages));
        }
    }

    public Prober {
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
        actions = Collections.unmodifiableSortedMap(new TreeMap<>(actions));
        fingerprints = Collections.unmodifiableSortedMap(new TreeMap<>(fingerprints));
        unreachable = unreachable.map(keys -> Collections.unmodifiableSortedSet(new TreeSet<>(keys)));
        stored = Collections.unmodifiableSortedSet(new TreeSet<>(stored));
        faults = faults.map(byKey -> Collections.unmodifiableSortedMap(new TreeMap<>(byKey)));
    }

    /** Returns true if this node can run the given action on the resource with the given key. */
    public boolean can(String action, String key) {
        return actions.getOrDefault(key, List.of()).contains(action);
    }

    /**
     * Returns true if the given action, or the probe if {@link Handling#PROBE} is given, is known to operate on this
     * node's own host.
     */
    public boolean isLocal(String what, String key) {
        return bindings.filter(each -> each.local().getOrDefault(key, Set.of()).contains(what))
                .isPresent();
    }

    /** Returns true if this node's settings do not say where its commands for the given service work. */
    public boolean isLocalByDefault(String key) {
        return isLocal(Handling.BY_DEFAULT, key);
    }

    /** Returns true if this node has reported that it cannot reach the given service. */
    public boolean cannotReach(String key) {
        return unreachable.filter(keys -> keys.contains(key)).isPresent();
    }

    public Fault faultOf(String key) {
        return faults.map(byKey -> byKey.get(key)).orElse(Fault.NONE);
    }

    /**
     * Returns the node that reports a service. The node is chosen among the nodes with the highest {@link Fault} that can
     * reach the service, or among all nodes if none can. Rendezvous hashing gives all nodes the same result without
     * communication, and spreads the services of a failed node over the remaining nodes ("A Name-Based Mapping Scheme
     * for Rendezvous", Thaler and Ravishankar, 1996).
     */
    public static Optional<Prober> of(String service, Collection<Prober> available) {
        List<Prober> candidates = available.stream()
                .filter(each -> each.services().contains(service))
                .toList();
        // Skip a preference if a node's version does not know it, so that all nodes choose the same node.
        boolean knowsReach =
                candidates.stream().allMatch(each -> each.unreachable().isPresent());
        boolean knowsFaults = candidates.stream().allMatch(each -> each.faults().isPresent());
        return candidates.stream()
                .max(Comparator.comparing((Prober each) -> knowsFaults ? each.faultOf(service) : Fault.NONE)
                        .thenComparing(each -> !(knowsReach && each.cannotReach(service)))
                        .thenComparing(each -> RendezvousHash.of(service, each.node()))
                        .thenComparing(Prober::node));
    }
}
