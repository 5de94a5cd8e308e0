package io.arewealive.core.settings.types;

import io.arewealive.node.Node;
import java.util.regex.Pattern;

/**
 * A host and a port to connect to.
 *
 * @param host a name or an IP address, without brackets
 * @param port 1 to 65535
 */
public record HostPort(String host, int port) {

    /** The port that is assumed if an address does not specify one. */
    public static final int DEFAULT_PORT = 7800;

    private static final Pattern SEVERAL = Pattern.compile("[\\s;|]|^[^\\[\\]]*[.g-zG-Z][^\\[\\]]*:.*:");

    /** Validates the host and the port. */
    public HostPort {
        Node.requireHost(host);
        Node.requirePort(port);
    }

    /**
     * Parses {@code host}, {@code host:port}, {@code [ipv6]} or {@code [ipv6]:port}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message contains the value and the rule
     */
    public static HostPort parse(String text) {
        if (SEVERAL.matcher(text.strip()).find()) {
            throw new IllegalArgumentException("\"" + text + "\" contains several addresses; separate them by commas");
        }
        int bracket = text.indexOf(']');
        int colon = text.lastIndexOf(':');
        boolean bare = !text.startsWith("[") && colon != text.indexOf(':');
        if (bare) {
            throw new IllegalArgumentException("\"" + text + "\" must have its IPv6 address in brackets: [::1]:7800");
        }
        boolean withPort = colon > bracket;
        String host = withPort ? text.substring(0, colon) : text;
        if (bracket >= 0 && !(host.startsWith("[") && host.endsWith("]"))) {
            throw new IllegalArgumentException("\"" + text + "\" must be HOST:PORT");
        }
        return new HostPort(
                bracket >= 0 ? host.substring(1, host.length() - 1) : host,
                withPort ? port(text, text.substring(colon + 1)) : DEFAULT_PORT);
    }

    private static int port(String text, String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + text + "\" must be HOST:PORT with a port between 1 and 65535", e);
        }
    }

    /** Returns {@code host:port}, with an IPv6 address in brackets. */
    @Override
    public String toString() {
        return Node.address(host, port);
    }
}
