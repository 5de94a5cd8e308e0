package io.arewealive.spring;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.info.BuildProperties;
import org.springframework.core.env.Environment;

/** Finds the version of the application, which is the default for {@code awa.node.release}. */
final class ApplicationRelease {

    /** Unless the application sets this property, Spring Boot sets it to the manifest's Implementation-Version. */
    private static final String VERSION = "spring.application.version";

    private static final int MAX_LENGTH = 64;

    private ApplicationRelease() {}

    static Optional<AwaProperties.Value> find(ObjectProvider<BuildProperties> build, Environment environment) {
        BuildProperties info = build.getIfUnique();
        return asRelease(info == null ? null : info.getVersion(), "build information")
                .or(() -> fromProperty(environment));
    }

    private static Optional<AwaProperties.Value> fromProperty(Environment environment) {
        try {
            return asRelease(environment.getProperty(VERSION), VERSION);
        } catch (IllegalArgumentException e) { // an unresolvable placeholder
            return Optional.empty();
        }
    }

    /** Makes any version a valid setting, because a value that was not meant for AWA must not stop the startup. */
    private static Optional<AwaProperties.Value> asRelease(@Nullable String version, String origin) {
        if (version == null || version.isBlank()) {
            return Optional.empty();
        }
        String text = version.strip().replaceAll("[^\\w.+~:/@() -]+", "-");
        return Optional.of(new AwaProperties.Value(text.substring(0, Math.min(text.length(), MAX_LENGTH)), origin));
    }
}
