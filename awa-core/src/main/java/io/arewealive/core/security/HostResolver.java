package io.arewealive.core.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Resolves the host names of nodes as other machines would.
 *
 * <p>Debian maps a machine's own name to the loopback address 127.0.1.1 in {@code /etc/hosts}. That result only shows
 * that the name refers to this machine. A node that listens on another address cannot be reached at 127.0.1.1, and must
 * not advertise 127.0.1.1 to other nodes.
 *
 * @param bind the address on which this node listens
 */
public record HostResolver(String bind) {

    /**
     * Matches IP address literals and {@code localhost}. These hosts mean the same on every machine: if one of them
     * resolves to loopback here, it resolves to loopback everywhere.
     */
    private static final Pattern ADDRESS_OR_LOCALHOST = Pattern.compile("(?i)[\\d.]+|.*:.*|.*\\blocalhost\\b.*");

    /** Returns the addresses at which this machine reaches a host. The list is never empty. */
    public List<InetAddress> resolve(String host) throws UnknownHostException {
        List<InetAddress> all = List.of(InetAddress.getAllByName(host));
        if (all.stream().noneMatch(address -> isAlias(host, address))) {
            return all;
        }
        InetAddress own = InetAddress.getByName(bind);
        if (own.isLoopbackAddress()) {
            return all;
        }
        List<InetAddress> external =
                all.stream().filter(address -> !address.isLoopbackAddress()).toList();
        if (!external.isEmpty()) {
            return external;
        }
        return own.isAnyLocalAddress() ? all : List.of(own);
    }

    /**
     * Returns true if this machine resolves a host name only to loopback, so that it cannot tell which address other
     * machines get for the name.
     */
    public static boolean isOnlyAlias(String host) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(host)).allMatch(address -> isAlias(host, address));
    }

    /** Returns the first address that {@link #resolve} returns. */
    public InetAddress first(String host) throws UnknownHostException {
        return resolve(host).get(0);
    }

    /**
     * Returns the address that this node advertises for its own host.
     *
     * @param peers other nodes; if the host name resolves to loopback and this node listens on all addresses, the route
     *     to these nodes selects the address
     */
    public InetAddress advertised(String host, List<String> peers) throws UnknownHostException {
        InetAddress first = first(host);
        return isAlias(host, first) && InetAddress.getByName(bind).isAnyLocalAddress()
                ? InetAddress.getByName(OwnAddress.choose(peers).text())
                : first;
    }

    /**
     * Returns true if a host name resolves to a loopback address on this machine, but may resolve to another address on
     * other machines.
     */
    static boolean isAlias(String host, InetAddress address) {
        return address.isLoopbackAddress()
                && !ADDRESS_OR_LOCALHOST.matcher(host).matches();
    }
}
