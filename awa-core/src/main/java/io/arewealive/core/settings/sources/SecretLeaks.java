package io.arewealive.core.settings.sources;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.SettingValues;
import io.arewealive.core.settings.types.ConfigProblems;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds secrets that also occur in non-secret settings, whose values are shown unmasked. */
final class SecretLeaks {

    /**
     * The minimum length of a secret that is checked. A shorter secret may be an ordinary word that also occurs
     * elsewhere.
     */
    private static final int MIN_LENGTH = 8;

    /**
     * The minimum length of a secret that is also searched for as a substring. A secret this long does not occur in
     * another value by chance.
     */
    private static final int MIN_CONTAINED_LENGTH = 16;

    private final ConfigProblems problems;

    SecretLeaks(ConfigProblems problems) {
        this.problems = problems;
    }

    /**
     * Reports each setting that exposes a secret, and removes the setting so that no other message can quote its value.
     */
    void removeLeaks(Map<String, SettingValues.Value> texts) {
        Set<String> secrets = texts.entrySet().stream()
                .filter(entry -> Catalogue.isSecret(entry.getKey()))
                .map(entry -> entry.getValue().text())
                .filter(text -> text.length() >= MIN_LENGTH)
                .collect(Collectors.toSet());
        texts.entrySet().removeIf(entry -> {
            boolean leaks = !Catalogue.isSecret(entry.getKey())
                    && secrets.stream()
                            .anyMatch(secret -> isIn(secret, entry.getValue().text()));
            if (leaks) {
                problems.error(
                        entry.getKey(),
                        entry.getValue().origin(),
                        "contains the value of a secret setting, which would expose the secret; set it to something else");
            }
            return leaks;
        });
    }

    private static boolean isIn(String secret, String text) {
        return text.equals(secret) || (secret.length() >= MIN_CONTAINED_LENGTH && text.contains(secret));
    }
}
