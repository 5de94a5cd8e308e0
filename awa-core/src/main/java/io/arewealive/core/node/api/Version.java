package io.arewealive.core.node.api;

import java.lang.module.ModuleDescriptor;
import java.util.Optional;

/** Provides the version of this software from the manifest of its JAR file, or from its module. */
public final class Version {

    private Version() {}

    public static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .or(() -> Optional.ofNullable(Version.class.getModule().getDescriptor())
                        .flatMap(ModuleDescriptor::rawVersion))
                .orElse("dev");
    }
}
