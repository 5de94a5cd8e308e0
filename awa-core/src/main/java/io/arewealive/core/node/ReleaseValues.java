package io.arewealive.core.node;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The cluster-wide settings in the configuration of an instance, or of all instances.
 *
 * @param hasDatabase whether they use a discovery table. Otherwise the only value is the {@linkplain LeaseTimes lease}
 */
record ReleaseValues(boolean hasDatabase, Map<String, String> values) {

    /** The values that all instances had when they last agreed. Only a difference from these is a change by a release. */
    static final RecordType<ReleaseValues> AGREED = RecordType.in(
            "release-settings",
            (release, fields) -> fields.put("database", release.hasDatabase())
                    .putObject("values", each -> release.values().forEach(each::put)),
            fields -> new ReleaseValues(fields.flag("database"), texts(fields.object("values"))));

    ReleaseValues {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    static ReleaseValues of(AwaConfig own) {
        return own.start().discovery().database()
                ? new ReleaseValues(true, ClusterSettings.explicit(own))
                : new ReleaseValues(
                        false,
                        Map.of(LeaseTimes.KEY, Units.format(LeaseTimes.of(own).lease())));
    }

    private static Map<String, String> texts(RecordFields fields) {
        return fields.names().stream().collect(Collectors.toMap(name -> name, fields::text));
    }

    /** Returns the former values, updated by those that all instances have. None is removed: a one-off command may run without any settings. */
    ReleaseValues agreedWith(List<ReleaseValues> instances, Map<String, String> former) {
        Map<String, String> agreed = new TreeMap<>(former);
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

    /** Returns the keys to adopt. Without former values, as after an upgrade, a stored value may be an operator's, and stays. */
    Set<String> changedSince(Optional<ReleaseValues> former, Map<String, String> stored) {
        return values.keySet().stream()
                .filter(key -> former.isPresent()
                        ? !Objects.equals(values.get(key), former.get().values.get(key))
                        : !stored.containsKey(key))
                .collect(Collectors.toSet());
    }
}
