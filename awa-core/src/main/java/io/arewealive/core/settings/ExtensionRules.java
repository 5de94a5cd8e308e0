package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.settings.keys.ExtensionKeys;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.spi.ExtensionSettings;
import io.arewealive.spi.NodeExtension;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets each management interface validate its settings as a whole, in addition to the validation of the individual
 * values.
 */
public record ExtensionRules(AwaConfig config) implements ExtensionSettings {

    @Override
    public Optional<String> setting(String key) {
        return config.setting(key);
    }

    @Override
    public List<Setting> effective() {
        return config.settings();
    }

    /**
     * Returns the problems that an extension finds in its settings. Returns no problems if the extension fails with a
     * {@link LinkageError}, because that failure is reported when the extension is opened.
     */
    public List<ConfigProblem> problemsOf(NodeExtension extension) {
        try {
            return extension.check(this);
        } catch (LinkageError e) {
            return List.of();
        }
    }

    /**
     * Validates the settings of all enabled interfaces. Settings that already have a problem are not reported again.
     */
    void check(ConfigProblems problems) {
        Set<String> known = problems.errors().stream().map(ConfigProblem::key).collect(Collectors.toSet());
        Set<String> present = new HashSet<>();
        for (NodeExtension extension : Extensions.load()) {
            present.add(extension.name());
            if (config.isEnabled(extension)) {
                problemsOf(extension).stream()
                        .filter(problem -> !known.contains(problem.key()))
                        .forEach(problem -> problems.error(problem.key(), problem.origin(), problem.message()));
            }
        }
        if (!present.contains("http")) {
            effective().stream()
                    .filter(setting -> setting.key().equals(ExtensionKeys.HTTP_PORT.name())
                            && setting(setting.key()).isPresent())
                    .forEach(setting -> problems.error(setting.key(), setting.origin(), MissingModules.remedy("http")));
        }
    }
}
