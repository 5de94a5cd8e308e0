package io.arewealive.core.settings.types;

/** Classifies addresses by their text, without a name lookup. */
public final class Loopback {

    private Loopback() {}

    public static boolean is(String host) {
        return host.equals("localhost") || host.equals("::1") || host.matches("127(\\.\\d{1,3}){3}");
    }

    public static boolean isWildcard(String host) {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    /** Returns whether the text is an IP address and not a host name. */
    public static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || host.matches("\\d{1,3}(\\.\\d{1,3}){3}");
    }
}
