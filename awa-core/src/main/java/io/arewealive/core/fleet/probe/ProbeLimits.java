package io.arewealive.core.fleet.probe;

import io.arewealive.core.settings.keys.FormerNames;
import io.arewealive.part.PartSettings;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the {@code min} or {@code max} limit of a probe. The old names, {@code least} and {@code most}, are also
 * accepted, because stored checks and services keep the names with which they were written.
 */
final class ProbeLimits {

    private ProbeLimits() {}

    static <T> Optional<T> find(PartSettings settings, String name, Function<String, T> reader) {
        String former = FormerNames.formerPart(name);
        Optional<T> value = settings.find(name, reader);
        Optional<T> previousValue = settings.find(former, reader);
        if (value.isPresent() && previousValue.isPresent()) {
            throw new IllegalArgumentException(former + " is the former name of " + name + "; remove one of them");
        }
        return value.or(() -> previousValue);
    }
}
