package io.arewealive.core.node.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The cluster-wide settings in the configuration of an instance, or of all instances.
 *
 * @param hasDatabase whether they use a discovery table. Otherwise the values are only the {@linkplain LeaseTimes lease} and the minimum
 *     of instances, which stops no work: any other could be a forgotten line, and a shorter timeout could get hosts fenced
 */
record ReleaseValues(boolean hasDatabase, Map<String, String> values) {

    /** The values that all instances had when they last agreed. Only a difference from these is a change by a release. */
    static final RecordType<ReleaseValues> AGREED = RecordType.in(
            "release-settings",
            (release, fields) -> fields.put("database", release.hasDatabase())
                    .putObject("values", each -> release.values().forEach(each::put)),
            fields -> new ReleaseValues(fields.flag("database"), texts(fields.object("values"))));

    /** Stands for a value that was in use before, but on which the instances did not agree. */
    private static final String UNKNOWN = "";

    ReleaseValues {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    static ReleaseValues of(AwaConfig own) {
        Map<String, String> values = ClusterSettings.explicit(own);
        boolean hasDatabase = own.start().discovery().database();
        if (!hasDatabase) {
            values.keySet().retainAll(Set.of(ReplicatedSettings.MIN_INSTANCES));
            values.put(LeaseTimes.KEY, Units.format(LeaseTimes.of(own).lease()));
        }
        return new ReleaseValues(hasDatabase, values);
    }

    /** Returns the values that a release can change at any time. Without a database, the lease is compared only once. */
    ReleaseValues changeable() {
        Map<String, String> changeable = new TreeMap<>(values);
        if (!hasDatabase) {
            changeable.remove(LeaseTimes.KEY);
        }
        return new ReleaseValues(hasDatabase, changeable);
    }

    private static Map<String, String> texts(RecordFields fields) {
        return fields.names().stream().collect(Collectors.toMap(name -> name, fields::text));
    }

    /** Returns the former values for a cluster that has none, as after an upgrade: what it has stored and any instance states may be unchanged. */
    static ReleaseValues assumed(List<ReleaseValues> instances, Map<String, String> stored) {
        Map<String, String> values = new TreeMap<>();
        instances.forEach(each ->
                each.values.keySet().stream().filter(stored::containsKey).forEach(key -> values.put(key, UNKNOWN)));
        return new ReleaseValues(true, values);
    }

    /** Returns the former values, updated by those that all instances have. None is removed: a one-off command may run without any settings. */
    ReleaseValues agreedWith(List<ReleaseValues> instances, ReleaseValues previous) {
        Map<String, String> agreed = new TreeMap<>(previous.values);
        values.forEach((key, value) -> {
            if (instances.stream().allMatch(other -> value.equals(other.values.get(key)))) {
                agreed.put(key, value);
            }
        });
        return new ReleaseValues(hasDatabase, agreed);
    }

    boolean isPartOf(ReleaseValues other) {
        return other.values.entrySet().containsAll(values.entrySet());
    }

    /** Returns the keys to adopt. */
    Set<String> changedSince(ReleaseValues previous) {
        return values.keySet().stream()
                .filter(key -> !UNKNOWN.equals(previous.values.get(key))
                        && !Objects.equals(values.get(key), previous.values.get(key)))
                .collect(Collectors.toSet());
    }
}
