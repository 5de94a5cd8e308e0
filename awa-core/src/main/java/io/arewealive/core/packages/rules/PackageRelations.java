package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PlacementConstraints;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The start order and the placement constraints that follow from all package definitions. In a group of packages that
 * run together, the first package in the start order determines the node, and the others follow it. Names of packages
 * that do not exist yet are ignored.
 */
public final class PackageRelations {

    private final NavigableMap<String, PackageDefinition> plans;
    private final Map<String, SortedSet<String>> predecessors = new HashMap<>();
    private final Map<String, SortedSet<String>> groups = new HashMap<>();
    private final Map<String, SortedSet<String>> apart = new HashMap<>();
    private final List<String> order;

    /**
     * Computes the relations.
     *
     * @param plans the definitions of all packages, by name
     */
    public PackageRelations(Map<String, PackageDefinition> plans) {
        this.plans = new TreeMap<>(plans);
        this.plans.forEach((name, definition) -> {
            for (String other : known(definition.constraints().before())) {
                of(predecessors, other).add(name);
            }
            for (String other : known(definition.constraints().apart())) {
                of(apart, other).add(name);
                of(apart, name).add(other);
            }
        });
        for (String name : this.plans.keySet()) {
            var group = new TreeSet<>(Set.of(name));
            known(this.plan(name).constraints().together())
                    .forEach(other -> group.addAll(groups.getOrDefault(other, new TreeSet<>(Set.of(other)))));
            group.addAll(groups.getOrDefault(name, new TreeSet<>()));
            group.forEach(each -> groups.put(each, group));
        }
        this.order = order();
    }

    private PackageDefinition plan(String name) {
        return plans.getOrDefault(name, PackageDefinition.DEFAULT);
    }

    private List<String> known(List<String> names) {
        return names.stream().filter(plans::containsKey).toList();
    }

    private static SortedSet<String> of(Map<String, SortedSet<String>> map, String name) {
        return map.computeIfAbsent(name, unused -> new TreeSet<>());
    }

    /** Returns all packages in start order, without those in a dependency cycle. */
    private List<String> order() {
        List<String> done = new ArrayList<>();
        Set<String> left = new TreeSet<>(plans.keySet());
        while (true) {
            Optional<String> next = left.stream()
                    .filter(each -> done.containsAll(predecessors(each)))
                    .findFirst();
            if (next.isEmpty()) {
                return done;
            }
            done.add(next.get());
            left.remove(next.get());
        }
    }

    /** Returns the packages that must run before this one starts. */
    public SortedSet<String> predecessors(String name) {
        return predecessors.getOrDefault(name, new TreeSet<>());
    }

    /** Returns the packages that directly depend on this one: they start after it, and stop before it. */
    public SortedSet<String> followers(String name) {
        SortedSet<String> followers = new TreeSet<>();
        predecessors.forEach((other, its) -> {
            if (its.contains(name)) {
                followers.add(other);
            }
        });
        return followers;
    }

    /** Returns the longest time that the dependent packages should take to stop, in dependency order. */
    public Duration longestWait(String name) {
        return order.contains(name)
                ? followers(name).stream()
                        .map(each -> plan(each).stopAllowance().plus(longestWait(each)))
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO)
                : Duration.ZERO;
    }

    /**
     * Returns how long the stop of a package may wait for dependent packages on its node. Other nodes must wait that
     * much longer before a takeover. A package that consists only of addresses does not wait, because its addresses
     * expire with the lease.
     */
    public Duration stopDelay(String name) {
        return plan(name).scripted() ? longestWait(name) : Duration.ZERO;
    }

    /** Returns the packages that stop before this one, directly or indirectly. */
    SortedSet<String> allFollowers(String name) {
        SortedSet<String> all = new TreeSet<>(Set.of(name));
        for (String each : order) {
            if (!Collections.disjoint(predecessors(each), all)) {
                all.add(each);
            }
        }
        all.remove(name);
        return all;
    }

    /**
     * Returns the packages that run on the same node, including this one, in start order. The first package determines
     * the node.
     */
    public List<String> group(String name) {
        Set<String> group = groups.getOrDefault(name, new TreeSet<>(Set.of(name)));
        return order.stream().filter(group::contains).toList();
    }

    /** Returns the packages that must run on other nodes than this one. */
    public SortedSet<String> apart(String name) {
        return apart.getOrDefault(name, new TreeSet<>());
    }

    /**
     * Returns whether this package precedes the other one in the start order. If two packages that must run apart are
     * on the same node, the package that comes first may stay.
     */
    boolean precedes(String name, String other) {
        return order.indexOf(name) < order.indexOf(other);
    }

    /** Returns the first contradiction between the definitions; empty if there is none. */
    public Optional<String> contradiction() {
        return plans.keySet().stream()
                .flatMap(name -> contradiction(name).stream())
                .findFirst();
    }

    private Optional<String> contradiction(String name) {
        PlacementConstraints own = plan(name).constraints();
        if (own.before().contains(name)
                || own.together().contains(name)
                || own.apart().contains(name)) {
            return Optional.of(name + " names itself");
        }
        Optional<String> twice =
                own.together().stream().filter(own.apart()::contains).findFirst();
        if (twice.isPresent()) {
            return Optional.of(name + " and " + twice.get() + " would have to run both together and apart");
        }
        if (!order.contains(name)) {
            return cycle(name);
        }
        Set<String> group = groups.getOrDefault(name, new TreeSet<>());
        Optional<String> both = apart(name).stream().filter(group::contains).findFirst();
        if (both.isPresent()) {
            return Optional.of(name + " and " + both.get() + " would have to run both together and apart");
        }
        return commonNodes(group)
                .filter(Set::isEmpty)
                .map(none -> "no node may run all of " + String.join(", ", group) + ", which run together");
    }

    /**
     * Returns the nodes that may run all packages of the group; an empty {@code Optional} if no package restricts its
     * nodes.
     */
    private Optional<Set<String>> commonNodes(Set<String> group) {
        return group.stream()
                .map(name -> plan(name).nodes())
                .filter(nodes -> !nodes.isEmpty())
                .<Set<String>>map(HashSet::new)
                .reduce((some, others) -> {
                    some.retainAll(others);
                    return some;
                });
    }

    /**
     * Describes the dependency cycle that keeps a package out of the start order. Follows the predecessors that are
     * also missing from the start order, until a package repeats.
     */
    private Optional<String> cycle(String name) {
        List<String> way = new ArrayList<>();
        String at = name;
        while (!way.contains(at)) {
            way.add(0, at);
            at = predecessors(at).stream()
                    .filter(each -> !order.contains(each))
                    .findFirst()
                    .orElseThrow();
        }
        List<String> round = new ArrayList<>(way.subList(0, way.indexOf(at) + 1));
        round.add(0, at);
        return Optional.of("each would have to start before itself: " + String.join(" before ", round));
    }
}
