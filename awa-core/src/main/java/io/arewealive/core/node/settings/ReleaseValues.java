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
 * The cluster-wide settings that a release of the application configures: either the values of one instance, or the
 * values on which all instances agree.
 *
 * <p>Without a discovery table, the values include only the {@linkplain LeaseTimes lease} and
 * {@code awa.min-instances}, which is safe to adopt because it never stops work. Other settings are left out because
 * their values could come from a forgotten line in a configuration file. Adopting a shorter timeout from such a line
 * could get hosts fenced.
 *
 * @param hasDatabase whether the instances use a discovery table
 */
record ReleaseValues(boolean hasDatabase, Map<String, String> values) {

    /**
     * The replicated record that stores the last values on which all instances agreed. A release of the application
     * counts as changing a setting only if its value differs from the value in this record.
     */
    static final RecordType<ReleaseValues> AGREED = RecordType.in(
            "release-settings",
            (release, fields) -> fields.put("database", release.hasDatabase())
                    .putObject("values", each -> release.values().forEach(each::put)),
            fields -> new ReleaseValues(fields.flag("database"), texts(fields.object("values"))));

    /**
     * The placeholder for a previous value that is not known, because the setting was in use before the instances first
     * agreed on a value. Replacing the placeholder with an actual value does not count as a change of the setting.
     */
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

    /**
     * Returns the values that a release of the application can change at any time. Without a database, the result omits
     * the lease duration. Such a cluster can adopt a lease duration only once, when it first compares the
     * configurations of its nodes.
     */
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

    /**
     * Returns a substitute for the {@link #AGREED} record if the cluster has no such record, as after an upgrade. If a
     * setting is stored in the cluster and is also configured on at least one instance, there is no way to tell whether
     * the release has changed the setting. The substitute contains {@link #UNKNOWN} for each such setting.
     */
    static ReleaseValues assumed(List<ReleaseValues> instances, Map<String, String> stored) {
        Map<String, String> values = new TreeMap<>();
        instances.forEach(each ->
                each.values.keySet().stream().filter(stored::containsKey).forEach(key -> values.put(key, UNKNOWN)));
        return new ReleaseValues(true, values);
    }

    /**
     * Returns the previous values, updated with the values that all instances now have. If the instances no longer
     * configure a setting, the setting keeps its previous value. A missing setting does not count as removed, because
     * an instance may be a one-off command that runs without any settings.
     */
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

    /**
     * Returns the keys to adopt: the keys that are new, and the keys whose values have changed. A key whose previous
     * value is {@link #UNKNOWN} does not count as changed.
     */
    Set<String> changedSince(ReleaseValues previous) {
        return values.keySet().stream()
                .filter(key -> !UNKNOWN.equals(previous.values.get(key))
                        && !Objects.equals(values.get(key), previous.values.get(key)))
                .collect(Collectors.toSet());
    }
}
