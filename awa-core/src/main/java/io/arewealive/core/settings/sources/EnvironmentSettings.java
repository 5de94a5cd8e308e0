package io.arewealive.core.settings.sources;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.FormerNames;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.core.settings.types.ConfigProblems;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads settings from environment variables, such as {@code AWA_NODE_NAME} for {@code awa.node.name}. */
final class EnvironmentSettings {

    private final Map<String, String> environment;
    private final UnaryOperator<String> originOfVariable;
    private final ConfigProblems problems;

    EnvironmentSettings(Map<String, String> environment, UnaryOperator<String> origins, ConfigProblems problems) {
        this.environment = environment;
        this.originOfVariable = origins;
        this.problems = problems;
    }

    /** Returns the settings. An empty variable counts as not set, and an unknown variable causes only a warning. */
    SettingsLayer read() {
        Map<String, String> texts = new TreeMap<>();
        Map<String, String> origins = new TreeMap<>();
        var links = new ServiceLinks(environment);
        environment.forEach((variable, text) -> {
            if (!variable.startsWith(Catalogue.VARIABLE_PREFIX) || Catalogue.isScriptVariable(variable)) {
                return;
            }
            Optional<String> key = Catalogue.keyOfVariable(variable);
            if (links.has(variable)) {
                key.ifPresent(name -> warnAboutServiceVariable(variable, name));
            } else if (key.isEmpty()) {
                warnAboutUnknownVariable(variable);
            } else if (Catalogue.find(key.get()).isEmpty()) {
                rejectFormerName(variable, key.get(), text);
            } else {
                texts.put(key.get(), text);
                origins.put(key.get(), originOfVariable.apply(variable));
            }
        });
        texts.values().removeIf(String::isEmpty);
        return SettingsLayer.of(texts, key -> origins.getOrDefault(key, "environment"));
    }

    private void rejectFormerName(String variable, String key, String text) {
        if (!text.isEmpty()) {
            String current = KeySpec.environmentForm(FormerNames.current(key));
            problems.error(variable, originOfVariable.apply(variable), FormerNames.renamedTo(current));
        }
    }

    private void warnAboutServiceVariable(String variable, String key) {
        problems.warn(
                variable,
                originOfVariable.apply(variable),
                "is set by Kubernetes for a service of that name, and has no effect on " + key
                        + "; give the service another name, or set enableServiceLinks: false in the pod");
    }

    private void warnAboutUnknownVariable(String variable) {
        String guess = variable.toLowerCase(Locale.ROOT).replace('_', '.');
        String nearest = Catalogue.find(Catalogue.nearest(guess))
                .map(KeySpec::environmentName)
                .orElse("");
        problems.warn(
                variable,
                originOfVariable.apply(variable),
                "is not known and has no effect; the most similar variable is " + nearest);
    }
}
