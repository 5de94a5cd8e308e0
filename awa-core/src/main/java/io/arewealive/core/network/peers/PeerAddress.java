package io.arewealive.core.network.peers;

import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.node.Node;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The configured address of a node.
 *
 * @param host a host name or an IP address
 * @param port the port
 */
public record PeerAddress(String host, int port) {

    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    /**
     * Parses {@code host:port}, {@code host} or {@code [address]:port}.
     *
     * @throws IllegalArgumentException if the text has none of these forms
     */
    public static PeerAddress parse(String text) {
        String host = text.strip();
        int port = ChannelOptions.DEFAULT_PORT;
        int colon = host.lastIndexOf(':');
        boolean bare = colon != host.indexOf(':') && !host.startsWith("[");
        if (colon > host.lastIndexOf(']') && colon >= 0 && !bare) {
            port = port(text, host.substring(colon + 1));
            host = host.substring(0, colon);
        }
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("\"" + text + "\" has no host; write host:port");
        }
        return new PeerAddress(host, port);
    }

    /** Returns the form that {@link #parse} reads; an IPv6 address is enclosed in brackets. */
    String text() {
        return Node.address(host, port);
    }

    /** Returns the IP address if the host is an IP literal, which needs no name lookup. */
    Optional<InetAddress> literal() {
        if (!IPV4.matcher(host).matches() && host.indexOf(':') < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static int port(String text, String digits) {
        try {
            int port = Integer.parseInt(digits);
            if (port >= 1 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException("\"" + text + "\" has no port between 1 and 65535; write host:port");
    }
}
