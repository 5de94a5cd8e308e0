package io.arewealive.core.settings.sources;

import io.arewealive.core.security.OwnName;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.keys.SettingTexts;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.core.storage.log.LastStart;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The name, address and other identity settings that a node had at its previous startup. A node that belongs to a
 * cluster keeps these values unless different values are configured.
 *
 * @param previousValues the stored values, indexed by key
 */
public record PreviousStart(Map<String, String> previousValues) {

    private static final List<KeySpec<?>> STORED_KEYS =
            List.of(Keys.CLUSTER, Keys.NAME, Keys.BIND, Keys.HOST, Keys.PORT, Keys.LIFETIME, Keys.VOTES, Keys.WITNESS);

    public static PreviousStart in(Optional<Path> directory) {
        return new PreviousStart(directory.map(LastStart::read).orElse(Map.of()));
    }

    /** Fills in the previous value of each identity setting that is not currently configured. */
    public void fill(SettingValues values) {
        for (KeySpec<?> spec : STORED_KEYS) {
            Optional.ofNullable(previousValues.get(spec.name()))
                    .filter(text -> isValid(spec, text))
                    .ifPresent(text -> values.setIfAbsent(spec, text, Origins.FORMER));
        }
    }

    /** Returns the current host name, or the previous host name if the machine has no name yet. */
    public String hostName(String now) {
        return now.equals(OwnName.NONE) ? previousValues.getOrDefault(LastStart.HOST, now) : now;
    }

    /**
     * Returns the values to store for the next startup. The node name is stored even if it is the default, because the
     * host name may change.
     */
    public static Map<String, String> of(SettingTexts texts) {
        Map<String, String> said = new TreeMap<>();
        for (KeySpec<?> spec : STORED_KEYS) {
            Optional<String> text = texts.find(spec.name());
            if (text.isPresent()
                    && (spec.equals(Keys.NAME) || !texts.origin(spec.name()).equals(Origins.DEFAULT))) {
                said.put(spec.name(), text.get());
            }
        }
        texts.find(Keys.HOST.name()).ifPresent(host -> said.put(LastStart.HOST, host));
        return said;
    }

    private static boolean isValid(KeySpec<?> spec, String text) {
        try {
            return !spec.canonical(text).isEmpty();
        } catch (IllegalArgumentException e) {
            return false; // the value was written by another version
        }
    }
}
