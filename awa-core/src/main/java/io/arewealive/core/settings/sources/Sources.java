package io.arewealive.core.settings.sources;

import io.arewealive.core.security.OwnName;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The sources of settings other than the builder.
 *
 * @param systemProperties the JVM's system properties
 * @param environment the environment variables of the process
 * @param workingDirectory the directory that contains {@code awa.properties} and {@code cluster_info.json}, and the
 *     base of relative paths
 * @param systemDirectory the directory with the machine-wide {@code *.properties} files
 * @param hostName returns the name of this machine, which is the default name of a node. The call can take seconds on
 *     macOS
 */
public record Sources(
        Map<String, String> systemProperties,
        Map<String, String> environment,
        Path workingDirectory,
        Path systemDirectory,
        Supplier<String> hostName) {

    /** Copies the maps. */
    public Sources {
        systemProperties = Map.copyOf(systemProperties);
        environment = Map.copyOf(environment);
    }

    /** Returns the sources of this process. */
    public static Sources ofProcess() {
        return new Sources(
                systemPropertiesOfJvm(),
                System.getenv(),
                Path.of("").toAbsolutePath(),
                Path.of("/etc/awa"),
                OwnName.lazily());
    }

    /**
     * Returns the directories for files that must outlast the working directory, in order of preference. The temporary
     * directory serves users without a writable home directory.
     */
    public List<Path> stateDirectories() {
        Optional<Path> ofUser = directoryIn("user.home").map(home -> home.resolve(".local/state/awa"));
        return Stream.concat(ofUser.stream(), directoryIn("java.io.tmpdir").stream())
                .toList();
    }

    private Optional<Path> directoryIn(String property) {
        try {
            return Optional.ofNullable(systemProperties.get(property))
                    .map(Path::of)
                    .filter(path -> path.isAbsolute() && Files.isDirectory(path));
        } catch (InvalidPathException e) {
            return Optional.empty(); // the locale of this process cannot encode the name
        }
    }

    private static Map<String, String> systemPropertiesOfJvm() {
        Properties properties = System.getProperties();
        Map<String, String> texts = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            texts.put(key, properties.getProperty(key, ""));
        }
        return texts;
    }
}
