package io.arewealive.core.base.values;

import java.io.IOException;

/**
 * The system on which this process runs. macOS is neither Linux nor Windows: it has a shell and POSIX permissions, but
 * no {@code /proc}.
 */
public final class OperatingSystem {

    private static final String NAME = System.getProperty("os.name", "an unknown system");

    private OperatingSystem() {}

    public static boolean isLinux() {
        return NAME.equals("Linux");
    }

    public static boolean isWindows() {
        return NAME.startsWith("Windows");
    }

    /**
     * Returns the message that refuses a feature on this system.
     *
     * @param features the feature in the plural, such as "failover packages"
     */
    public static String needsLinux(String features) {
        return features + " require Linux, but this machine runs " + NAME
                + "; use a Linux host, virtual machine or container";
    }

    /** Throws an exception with the message of {@link #needsLinux} unless this process runs on Linux. */
    public static void requireLinux(String features) throws IOException {
        if (!isLinux()) {
            throw new IOException(needsLinux(features));
        }
    }
}
