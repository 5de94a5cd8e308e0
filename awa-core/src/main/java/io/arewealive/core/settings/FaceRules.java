package io.arewealive.core.settings;

import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.face.Face;
import io.arewealive.face.FaceSettings;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;

/** Lets the management interfaces validate their settings, beyond the rule of each single setting. */
public record FaceRules(AwaConfig config) implements FaceSettings {

    @Override
    public Optional<String> setting(String key) {
        return config.setting(key);
    }

    @Override
    public List<Setting> effective() {
        return config.settings();
    }

    /** Validates the settings of all enabled interfaces. Settings that already have a problem are not reported again. */
    void check(ConfigProblems problems) {
        Set<String> known = problems.errors().stream().map(ConfigProblem::key).collect(Collectors.toSet());
        Set<String> present = new HashSet<>();
        for (Face face : ServiceLoader.load(Face.class, FaceRules.class.getClassLoader())) {
            present.add(face.name());
            if (config.isEnabled(face)) {
                face.check(this).stream()
                        .filter(problem -> !known.contains(problem.key()))
                        .forEach(problem -> problems.error(problem.key(), problem.origin(), problem.message()));
            }
        }
        if (!present.contains("http")) {
            effective().stream()
                    .filter(setting -> setting.key().equals(FaceKeys.HTTP_PORT.name())
                            && setting(setting.key()).isPresent())
                    .forEach(setting -> problems.error(
                            setting.key(), setting.origin(), "needs the dependency io.arewealive:awa-http"));
        }
    }
}
