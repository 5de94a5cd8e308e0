package io.arewealive.core.node;

import java.lang.module.ModuleDescriptor;
import java.util.Optional;

/** Provides the version of this software from the manifest of its JAR file, or from its module. */
final class Version {

    private Version() {}

    static String text() {
        return Optional.ofNullable(Version.class.getPackage().getImplementationVersion())
                .or(() -> Optional.ofNullable(Version.class.getModule().getDescriptor())
                        .flatMap(ModuleDescriptor::rawVersion))
                .orElse("dev");
    }
}
