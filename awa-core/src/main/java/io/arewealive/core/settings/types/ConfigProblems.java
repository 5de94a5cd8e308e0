package io.arewealive.core.settings.types;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects problems, so that all of them are reported at once. */
public final class ConfigProblems {

    private final Set<ConfigProblem> errors = new LinkedHashSet<>();
    private final Set<ConfigProblem> warnings = new LinkedHashSet<>();

    public void error(String key, String origin, String message) {
        errors.add(new ConfigProblem(key, origin, message));
    }

    public void warn(String key, String origin, String message) {
        warnings.add(new ConfigProblem(key, origin, message));
    }

    public List<ConfigProblem> errors() {
        return List.copyOf(errors);
    }

    public List<ConfigProblem> warnings() {
        return List.copyOf(warnings);
    }

    public void throwIfAny() {
        if (!errors.isEmpty()) {
            throw new ConfigException(errors());
        }
    }
}
