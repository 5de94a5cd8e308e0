package io.arewealive.core.fleet.monitor;

import io.arewealive.core.fleet.rules.TargetController;
import io.arewealive.core.fleet.service.Fault;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The targets that this node knows, from its settings, its application and the store. Only {@link #find} is
 * thread-safe.
 */
final class Targets {
    private final Function<ServiceDefinition, TargetController> controllers;
    private final Consumer<TargetController> onRemoval;
    private final Map<String, TargetController> byKey = new ConcurrentHashMap<>();
    private final Set<String> ownKeys = new HashSet<>();
    private final Map<String, List<ServiceDefinition>> bySource = new HashMap<>();
    private long changes;

    Targets(Function<ServiceDefinition, TargetController> controllers, Consumer<TargetController> onRemoval) {
        this.controllers = controllers;
        this.onRemoval = onRemoval;
    }

    Optional<TargetController> find(String key) {
        return Optional.ofNullable(byKey.get(key));
    }

    Collection<TargetController> all() {
        return byKey.values();
    }

    /**
     * Adds a definition from the settings or the application. It takes precedence over a definition with the same key
     * from a {@link DefinitionSource}.
     */
    void addOwn(ServiceDefinition definition) {
        ownKeys.add(definition.key());
        add(definition);
    }

    void removeOwn(String key) {
        ownKeys.remove(key);
        remove(key);
    }

    /** Returns a counter that increases whenever a target is added or removed. */
    long changes() {
        return changes;
    }

    private void add(ServiceDefinition definition) {
        changes++;
        Optional.ofNullable(byKey.put(definition.key(), controllers.apply(definition)))
                .ifPresent(onRemoval);
    }

    private void remove(String key) {
        changes++;
        Optional.ofNullable(byKey.remove(key)).ifPresent(onRemoval);
    }

    /** Adds, replaces and removes targets so that they match the current definitions of a source. */
    @SuppressWarnings("ReferenceEquality") // a source returns the same list while nothing has changed
    void follow(String source, List<ServiceDefinition> definitions) {
        List<ServiceDefinition> before = bySource.getOrDefault(source, List.of());
        if (before == definitions) {
            return;
        }
        Set<String> keys = definitions.stream().map(ServiceDefinition::key).collect(Collectors.toSet());
        before.stream()
                .map(ServiceDefinition::key)
                .filter(key -> !keys.contains(key) && !ownKeys.contains(key))
                .forEach(this::remove);
        definitions.stream()
                .filter(definition -> !ownKeys.contains(definition.key()))
                .filter(definition -> find(definition.key())
                        .filter(known -> known.definition().isEquivalent(definition))
                        .isEmpty())
                .forEach(this::add);
        bySource.put(source, definitions);
    }

    /** Removes the targets of all sources whose names are not in the given set. */
    void retainSources(Set<String> names) {
        for (String source : List.copyOf(bySource.keySet())) {
            if (!names.contains(source)) {
                follow(source, List.of());
                bySource.remove(source);
            }
        }
    }

    /** Returns the controller of the check that the given check depends on, on this node. */
    Optional<TargetController> dependencyOf(ServiceDefinition definition) {
        String dependency =
                definition.level() == Level.CHECKS ? definition.service().cluster() : "";
        return dependency.isEmpty()
                ? Optional.empty()
                : find(new LocalCheck(
                                dependency, LocalCheck.of(definition.key()).node())
                        .key());
    }

    /** Returns the keys of the targets that this node cannot reach, and therefore leaves to other nodes. */
    SortedSet<String> unreachable() {
        return all().stream()
                .filter(TargetController::isUnreachable)
                .map(target -> target.definition().key())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns this instance's faults of the targets that each instance probes itself. */
    SortedMap<String, Fault> faults() {
        SortedMap<String, Fault> faults = new TreeMap<>();
        all().stream()
                .filter(target -> target.fault() != Fault.NONE)
                .forEach(target -> faults.put(target.definition().key(), target.fault()));
        return faults;
    }

    /**
     * Builds this node's {@link Prober} record, which tells the cluster which targets the node knows and which actions
     * it can run.
     */
    Prober describe(ClusterStatus status, Instant since, SortedSet<String> unreachable) {
        SortedMap<String, List<String>> actions = new TreeMap<>();
        SortedMap<String, String> fingerprints = new TreeMap<>();
        Map<String, Set<String>> local = new HashMap<>();
        Map<String, String> packages = new HashMap<>();
        byKey.forEach((key, target) -> {
            ServiceDefinition definition = target.definition();
            if (!definition.actions().isEmpty()) {
                actions.put(key, definition.actionNames());
            }
            // A fingerprint lets nodes detect that their probe settings differ. Checks need no fingerprint, because a
            // check has the same definition on all nodes.
            if (definition.level() != Level.CHECKS && !definition.fingerprint().isEmpty()) {
                fingerprints.put(key, definition.fingerprint());
            }
            if (!definition.handling().local().isEmpty()) {
                local.put(key, definition.handling().local());
            }
            definition.handling().packageName().ifPresent(name -> packages.put(key, name));
        });
        return new Prober(
                status.viewerId(),
                status.viewer(),
                since,
                new TreeSet<>(byKey.keySet()),
                actions,
                fingerprints,
                Optional.of(unreachable),
                Optional.of(new Prober.Bindings(local, packages)),
                byKey.keySet().stream()
                        .filter(key -> Level.of(key) == Level.SERVICES && !ownKeys.contains(key))
                        .collect(Collectors.toCollection(TreeSet::new)),
                Optional.of(faults()));
    }
}
