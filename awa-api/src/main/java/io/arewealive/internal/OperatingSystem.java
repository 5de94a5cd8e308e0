package io.arewealive.internal;

import java.io.IOException;

/** The operating systems that AWA treats differently. */
public enum OperatingSystem {
    LINUX,
    WINDOWS,
    /** macOS and other Unix systems, which have a shell and POSIX permissions, but not the {@code /proc} of Linux. */
    OTHER_UNIX;

    /** The system on which this process runs. */
    public static final OperatingSystem CURRENT = named(System.getProperty("os.name", ""));

    static OperatingSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.equals("Linux") ? LINUX : OTHER_UNIX;
    }

    public static boolean isLinux() {
        return CURRENT == LINUX;
    }

    public static boolean isWindows() {
        return CURRENT == WINDOWS;
    }

    /**
     * Returns the message that refuses a feature on this system.
     *
     * @param features the feature in the plural, such as "failover packages"
     */
    public static String needsLinux(String features) {
        return features + " require Linux, but this machine runs " + System.getProperty("os.name", "another system")
                + "; use a Linux host, virtual machine or container";
    }

    /** Throws an exception with the message of {@link #needsLinux} unless this process runs on Linux. */
    public static void requireLinux(String features) throws IOException {
        if (!isLinux()) {
            throw new IOException(needsLinux(features));
        }
    }
}
