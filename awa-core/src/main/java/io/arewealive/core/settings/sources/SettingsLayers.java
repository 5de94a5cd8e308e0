package io.arewealive.core.settings.sources;

import io.arewealive.AwaProvider;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.types.ConfigProblems;
import io.arewealive.core.settings.types.Origins;
import io.arewealive.spi.RemedyStyle;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads all sources of settings, in descending order of precedence.
 *
 * <p>For the launcher, the sources are options, system properties, environment variables, files and
 * {@code cluster_info.json}. An embedded node uses only its builder, the application's Commons Configuration, and a
 * configuration file that either of these specifies, because anything else on the machine is meant for other programs.
 */
public final class SettingsLayers {

    private static final String LOCAL_FILE = "awa.properties";
    private static final String NODE_FILE = "node.properties";
    private static final String CLUSTER_FILE = "cluster.properties";

    private final AwaProvider.Plan plan;
    private final Sources sources;
    private final ConfigProblems problems;

    public SettingsLayers(AwaProvider.Plan plan, Sources sources, ConfigProblems problems) {
        this.plan = plan;
        this.sources = sources;
        this.problems = problems;
    }

    public List<SettingsLayer> read() {
        List<SettingsLayer> layers = new ArrayList<>(List.of(options()));
        if (plan.standalone()) {
            layers.add(systemProperties());
            layers.add(new EnvironmentSettings(sources.environment(), Origins::variable, problems).read());
        }
        for (SettingsLayer layer : HostConfiguration.read(plan, problems)) {
            rejectUnknown(layer);
            layers.add(layer);
        }
        files(namedFile(layers)).forEach(path -> file(path).ifPresent(layers::add));
        if (plan.standalone()) {
            new ClusterInfo(sources.workingDirectory(), problems).read().ifPresent(layers::add);
        } else if (plan.resource(RemedyStyle.class).orElse(RemedyStyle.JAVA_CALLS) == RemedyStyle.JAVA_CALLS) {
            warnOfIgnoredProperties(layers); // Spring Boot evaluates system properties itself
        }
        return layers;
    }

    /** Adds one warning for all system properties that look like settings. It omits their values, which may be secret. */
    private void warnOfIgnoredProperties(List<SettingsLayer> layers) {
        List<String> ignored = sources.systemProperties().keySet().stream()
                .filter(key -> key.startsWith(Catalogue.PREFIX) && !Catalogue.isScriptProperty(key))
                .filter(key -> layers.stream().noneMatch(layer -> usesProperty(layer, key)))
                .sorted()
                .toList();
        if (!ignored.isEmpty()) {
            problems.warn(
                    String.join(", ", ignored),
                    "system properties",
                    "ignored, because an embedded node reads no system properties; call set(key, value) on the builder instead");
        }
    }

    /** Returns true if the application has passed the property's value on, or refers to the property in a variable. */
    private boolean usesProperty(SettingsLayer layer, String property) {
        String value = sources.systemProperties().get(property);
        return (layer.has(property) && layer.raw(property).equals(value))
                || layer.keys().stream().anyMatch(key -> layer.raw(key).contains(":" + property));
    }

    /**
     * Returns the configuration files in descending order of precedence, without duplicates. The cluster-wide file that
     * {@code awa init} creates is expected next to the file given in {@code awa.config}.
     */
    private Set<Path> files(Optional<Path> named) {
        Set<Path> files = new LinkedHashSet<>();
        named.map(Path::normalize).ifPresent(files::add);
        named.map(path -> path.resolveSibling(CLUSTER_FILE).normalize())
                .filter(Files::exists)
                .ifPresent(files::add);
        if (plan.standalone()) {
            List<String> local = named.isEmpty() ? List.of(LOCAL_FILE, NODE_FILE, CLUSTER_FILE) : List.of(LOCAL_FILE);
            local.stream()
                    .map(name -> sources.workingDirectory().resolve(name).normalize())
                    .filter(Files::exists)
                    .forEach(files::add);
            files.addAll(systemFiles());
        }
        return files;
    }

    private SettingsLayer options() {
        SettingsLayer layer =
                SettingsLayer.of(plan.settings(), key -> plan.origins().getOrDefault(key, Origins.BUILDER));
        rejectUnknown(layer);
        layer.keys().stream().filter(key -> !key.startsWith(Catalogue.PREFIX)).forEach(key -> reject(layer, key));
        return layer;
    }

    private SettingsLayer systemProperties() {
        Map<String, String> texts = new TreeMap<>(sources.systemProperties());
        texts.keySet().removeIf(key -> !key.startsWith(Catalogue.PREFIX) || Catalogue.isScriptProperty(key));
        SettingsLayer layer = SettingsLayer.of(texts, Origins::systemProperty);
        rejectUnknown(layer);
        layer.keys().forEach(key -> rejectOnCommandLine(layer, key));
        return layer;
    }

    /**
     * Rejects a literal secret in a system property, because the launcher's system properties are visible in its
     * command line.
     */
    private void rejectOnCommandLine(SettingsLayer layer, String key) {
        if (Catalogue.isSecret(key) && !References.isIn(layer.raw(key))) {
            problems.error(
                    key,
                    layer.origin(key),
                    "is secret, and every user of this machine can read a command line; use ${file:PATH} or ${env:NAME}"
                            + " there, or a configuration file");
        }
    }

    private Optional<Path> namedFile(List<SettingsLayer> layers) {
        String key = Keys.CONFIG.name();
        for (SettingsLayer layer : layers) {
            if (layer.has(key)) {
                try {
                    var outside = new Variables(sources, name -> SettingsLayer.variable(layers, name));
                    Path file = Keys.CONFIG.type().parse(outside.replace(layer.raw(key), false));
                    return Optional.of(sources.workingDirectory().resolve(file));
                } catch (IllegalArgumentException e) {
                    problems.error(key, layer.origin(key), String.valueOf(e.getMessage()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<SettingsLayer> file(Path path) {
        Path home = sources.workingDirectory();
        String shownAs = path.startsWith(home) && home.getParent() != null
                ? home.relativize(path).toString()
                : path.toString();
        Optional<SettingsLayer> read = read(path, shownAs);
        read.ifPresent(layer -> {
            rejectUnknown(layer);
            rejectRepeated(layer);
            if (layer.has(Keys.CONFIG.name())) {
                problems.error(
                        Keys.CONFIG.name(),
                        layer.origin(Keys.CONFIG.name()),
                        "a configuration file cannot refer to another configuration file; use the option --config, -Dawa.config or AWA_CONFIG");
            }
        });
        return read;
    }

    private Optional<SettingsLayer> read(Path path, String shownAs) {
        return new PropertiesFile(path, shownAs, problems).read();
    }

    /**
     * Returns the files of the system directory in descending order of precedence, which is the reverse order of their
     * names. As is usual for such directories, a file whose name sorts later overrides a file whose name sorts earlier.
     */
    private List<Path> systemFiles() {
        if (!Files.isDirectory(sources.systemDirectory())) {
            return List.of();
        }
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(sources.systemDirectory(), "*.properties")) {
            found.forEach(files::add);
        } catch (IOException e) {
            problems.error(
                    "file",
                    sources.systemDirectory().toString(),
                    "cannot be listed (" + e + "); check its permissions");
        }
        files.sort(Collections.reverseOrder());
        return files;
    }

    private void rejectUnknown(SettingsLayer layer) {
        for (String key : layer.keys()) {
            if (key.startsWith(Catalogue.PREFIX) && Catalogue.find(key).isEmpty()) {
                reject(layer, key);
            } else if (!key.startsWith(Catalogue.PREFIX)) {
                Catalogue.findMisspelled(key)
                        .ifPresent(meant -> problems.warn(
                                key,
                                layer.origin(key),
                                "is not a known setting and has no effect; did you mean " + meant));
            }
        }
    }

    private void reject(SettingsLayer layer, String key) {
        String message = key.equals("awa.enabled")
                ? "is not known; it belongs to the Spring Boot starter; to turn AWA off elsewhere, do not start the node"
                : Catalogue.describeUnknown(key);
        problems.error(key, layer.origin(key), message);
    }

    private void rejectRepeated(SettingsLayer layer) {
        for (String key : layer.keys()) {
            if (layer.isRepeated(key)) {
                problems.error(key, layer.origin(key), "is set more than once; keep one line");
            }
        }
    }
}
