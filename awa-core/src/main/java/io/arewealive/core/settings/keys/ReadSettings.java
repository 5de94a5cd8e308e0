package io.arewealive.core.settings.keys;

import io.arewealive.part.PartSettings;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Wraps the settings of a component, such as a probe, and records which settings the component reads while it is
 * created. A setting that was not read has no effect on this component. The setting may still be valid for other
 * components of the same family, such as other kinds of probe.
 */
public final class ReadSettings implements PartSettings {

    private final PartSettings settings;
    private final Set<String> read = new HashSet<>();

    public ReadSettings(PartSettings settings) {
        this.settings = settings;
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public String prefix() {
        return settings.prefix();
    }

    @Override
    public Optional<String> find(String key) {
        read.add(key);
        return settings.find(key);
    }

    /** Returns the given settings that were not read, in sorted order. */
    List<String> unread(Collection<String> given) {
        return given.stream().filter(key -> !read.contains(key)).sorted().toList();
    }

    /** Adds a warning for each of the given settings that was not read. */
    public void warnAboutUnread(Collection<String> given, String component, SettingValues values) {
        for (String part : unread(given)) {
            String key = prefix() + part;
            values.problems()
                    .warn(key, values.origin(key), "it has no effect, because " + component + " does not use it");
        }
    }
}
