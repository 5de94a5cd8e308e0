package io.arewealive.core.settings.sources;

import io.arewealive.AwaProvider;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.types.ConfigProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the settings in the Commons Configuration object that the host application has passed to the builder.
 *
 * <p>The library is optional, so this class refers to it only by name, and loads {@link CommonsReader} only if there is
 * such an object.
 */
final class HostConfiguration {

    private static final String TYPE = "org.apache.commons.configuration2.ImmutableConfiguration";

    private HostConfiguration() {}

    /**
     * Returns the settings in descending order of precedence; an empty list if the application has passed no
     * configuration.
     */
    static List<SettingsLayer> read(AwaProvider.Plan plan, ConfigProblems problems) {
        Optional<?> configuration = find(plan);
        if (configuration.isEmpty()) {
            return List.of();
        }
        var reader = new CommonsReader(configuration.get(), problems);
        List<HostSource> sources = reader.sources();
        List<SettingsLayer> layers = new ArrayList<>();
        for (HostSource source : sources) {
            // Within one source, AWA_NODE_NAME overrides awa.node.name, as in the launcher.
            layers.add(source.environmentVariables(problems));
            layers.add(source.dottedKeys(problems).withVariables(reader::valueOf));
        }
        if (layers.stream().allMatch(layer -> layer.keys().isEmpty())) {
            sources.forEach(source -> warnAboutMissingPrefix(source, problems));
        }
        return layers;
    }

    private static Optional<?> find(AwaProvider.Plan plan) {
        try {
            return plan.resource(Class.forName(TYPE, false, HostConfiguration.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * Warns if a source contains a setting without the {@code awa.} prefix. This happens if the application passes the
     * result of {@code subset("awa")}, or an XML file whose root element is {@code awa}.
     */
    private static void warnAboutMissingPrefix(HostSource source, ConfigProblems problems) {
        Optional<String> key = source.settingWithoutPrefix();
        if (key.isPresent()) {
            problems.warn(
                    key.get(),
                    source.name(),
                    "has no effect; did you mean " + Catalogue.PREFIX + key.get()
                            + "? Do not pass subset(\"awa\"), and in XML put <awa> inside the root element");
        }
    }
}
