package io.arewealive.part;

import java.util.Optional;
import java.util.function.Function;

/**
 * The settings of one named component, such as a service or a driver. Keys are relative: for the service {@code web},
 * {@code url} stands for {@code awa.services.web.url}.
 */
public interface PartSettings {

    /** Returns the name of the component, for example {@code web}. */
    String name();

    /** Returns the common prefix of its keys, for example {@code awa.services.web.} */
    String prefix();

    /** Returns the value of a setting, if it is set. Secrets are not masked. */
    Optional<String> find(String key);

    /**
     * Returns the converted value of a setting, if it is set.
     *
     * @param reader converts the value; throws an {@link IllegalArgumentException} with the reason if it is invalid
     * @throws IllegalArgumentException if the value is invalid; the message contains the key and the reason
     */
    default <T> Optional<T> find(String key, Function<String, T> reader) {
        return find(key).map(value -> {
            try {
                return reader.apply(value);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(prefix() + key + ": " + e.getMessage(), e);
            }
        });
    }

    /**
     * Returns the value of a required setting.
     *
     * @throws IllegalArgumentException if it is not set
     */
    default String require(String key) {
        return require(key, said -> said);
    }

    /**
     * Returns the converted value of a required setting.
     *
     * @param reader as in {@link #find(String, Function)}
     * @throws IllegalArgumentException if the setting is missing or invalid
     */
    default <T> T require(String key, Function<String, T> reader) {
        return find(key, reader).orElseThrow(() -> new IllegalArgumentException("missing setting " + prefix() + key));
    }
}
