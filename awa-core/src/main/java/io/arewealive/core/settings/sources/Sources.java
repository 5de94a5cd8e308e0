package io.arewealive.core.settings.sources;

import io.arewealive.core.security.OwnName;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The sources of settings other than the builder.
 *
 * @param systemProperties of the JVM
 * @param environment of the process
 * @param workingDirectory contains {@code awa.properties} and {@code cluster_info.json}, and is the base of relative paths
 * @param systemDirectory contains {@code *.properties} for the whole machine
 * @param hostName of this machine, the default name of a node
 */
public record Sources(
        Map<String, String> systemProperties,
        Map<String, String> environment,
        Path workingDirectory,
        Path systemDirectory,
        String hostName) {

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
                OwnName.ofThisMachine());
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
