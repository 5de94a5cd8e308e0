package io.arewealive.core.monitoring.probe;

import io.arewealive.core.settings.FormerNames;
import io.arewealive.part.PartSettings;
import java.util.Optional;
import java.util.function.Function;

/** Reads the limit of a probe. Checks and stored services keep the names with which they were written, so each name has a former one. */
final class Limits {

    private Limits() {}

    static <T> Optional<T> find(PartSettings settings, String name, Function<String, T> reader) {
        return settings.find(name, reader).or(() -> settings.find(FormerNames.formerPart(name), reader));
    }
}
