package io.arewealive.core.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The address at which other machines reach this machine.
 *
 * @param text the address
 * @param why a human-readable reason for the choice
 */
public record OwnAddress(String text, String why) {

    /**
     * A documentation address that is never assigned (RFC 5737). It serves only to look up the default route; nothing
     * is sent to it.
     */
    private static final InetSocketAddress UNASSIGNED_ADDRESS = new InetSocketAddress("192.0.2.1", 9);

    /** The IPv6 equivalent of {@link #UNASSIGNED_ADDRESS} (RFC 3849). */
    private static final InetSocketAddress UNASSIGNED_IPV6 = new InetSocketAddress("2001:db8::1", 9);

    /**
     * Returns the source address of the route to other nodes.
     *
     * @param peers the nodes to reach, as {@code host} or {@code host:port}. The first peer that can be resolved and
     *     has a route determines the address. A name that resolves to loopback is used only if no other peer has a
     *     route. This machine's own name may be such a name
     */
    public static OwnAddress choose(List<String> peers) {
        return choose(peers, OwnAddress::localAddressTowards);
    }

    /**
     * Like {@link #choose(List)}, with the given route lookup. A default route is skipped if its source address is
     * link-local, because other hosts cannot reach that address. The IPv4 default route in some IPv6 pods is an
     * example.
     */
    static OwnAddress choose(List<String> peers, Function<InetSocketAddress, Optional<InetAddress>> routes) {
        Optional<OwnAddress> towardsAlias = Optional.empty();
        for (String peer : peers) {
            InetSocketAddress address = parse(peer);
            if (!address.isUnresolved()) {
                Optional<OwnAddress> local = routes.apply(address)
                        .filter(own -> !own.isLinkLocalAddress()
                                || address.getAddress().isLinkLocalAddress())
                        .map(own -> new OwnAddress(plain(own), "the route to " + peer + " starts there"));
                if (HostResolver.isAlias(address.getHostString(), address.getAddress())) {
                    towardsAlias = towardsAlias.or(() -> local);
                } else if (local.isPresent()) {
                    return local.get();
                }
            }
        }
        if (towardsAlias.isPresent()) {
            return towardsAlias.get();
        }
        return routes.apply(UNASSIGNED_ADDRESS)
                .flatMap(local -> local.isLinkLocalAddress() ? routes.apply(UNASSIGNED_IPV6) : Optional.of(local))
                .filter(local -> !local.isLinkLocalAddress() && !local.isLoopbackAddress())
                .map(local -> new OwnAddress(plain(local), "the source address of the default route"))
                .or(() -> all().stream()
                        .findFirst()
                        .map(first -> new OwnAddress(first, "the first address of this machine other than loopback")))
                .orElse(new OwnAddress("127.0.0.1", "this machine only has loopback addresses"));
    }

    /**
     * Returns all addresses of this machine that other machines may reach: IPv4 first, and otherwise in the order of
     * the network interfaces. On each interface, the host's own address comes before virtual IP addresses.
     */
    public static List<String> all() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(OwnAddress::isUsable)
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(OwnAddress::addressesOf)
                    .filter(address -> !address.isLinkLocalAddress())
                    .sorted(Comparator.comparing(address -> !(address instanceof Inet4Address)))
                    .map(OwnAddress::plain)
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    /**
     * Returns the addresses of an interface, with probable virtual IP addresses last. Java cannot distinguish a virtual
     * IP address from the host's own address, so this method uses two heuristics. A virtual address often has a
     * single-host prefix (/32 or /128), so such addresses come last. A virtual address is also usually added later, so
     * older IPv4 addresses come first.
     *
     * <p>On Linux, Java lists the newest IPv4 address first, so this method reverses their order. It lists IPv6
     * addresses in a hash order that changes with every boot, so this method sorts them to keep the choice stable.
     */
    private static Stream<InetAddress> addressesOf(NetworkInterface network) {
        Deque<InterfaceAddress> ipv4 = new ArrayDeque<>();
        List<InterfaceAddress> ipv6 = new ArrayList<>();
        for (InterfaceAddress each : network.getInterfaceAddresses()) {
            if (each.getAddress() instanceof Inet4Address) {
                ipv4.addFirst(each);
            } else {
                ipv6.add(each);
            }
        }
        ipv6.sort(Comparator.comparing(each -> each.getAddress().getAddress(), Arrays::compareUnsigned));
        return Stream.concat(ipv4.stream(), ipv6.stream())
                .sorted(Comparator.comparing(OwnAddress::isSingleHost))
                .map(InterfaceAddress::getAddress);
    }

    private static boolean isSingleHost(InterfaceAddress address) {
        return address.getNetworkPrefixLength() == address.getAddress().getAddress().length * Byte.SIZE;
    }

    /** Returns the local address to which a host name or address refers; empty if the host is another machine. */
    public static Optional<String> ofThisMachine(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                boolean named = !host.equals(plain(address));
                if (host.equalsIgnoreCase("localhost") && address.isLoopbackAddress()) {
                    // Accept a loopback address for localhost, which means loopback on every machine. For other names,
                    // such as this machine's host name, a loopback address is rejected below. Other machines resolve
                    // those names differently.
                    return Optional.of(plain(address));
                }
                if (NetworkInterface.getByInetAddress(address) != null && !(named && address.isLoopbackAddress())) {
                    return Optional.of(plain(address));
                }
                if (!named && address.isLoopbackAddress()) {
                    return Optional.of(host);
                }
            }
        } catch (IOException e) {
            // Treat the host as another machine. Its name may resolve only on other machines, or only later.
        }
        return Optional.empty();
    }

    /** Parses and resolves a peer's host. The peer's port is ignored, because nothing is sent. */
    private static InetSocketAddress parse(String peer) {
        String host = peer.replaceFirst(":\\d+$", "").replaceAll("[\\[\\]]", "");
        return new InetSocketAddress(host, UNASSIGNED_ADDRESS.getPort());
    }

    private static Optional<InetAddress> localAddressTowards(InetSocketAddress address) {
        try (var socket = new DatagramSocket()) {
            socket.connect(address);
            InetAddress local = socket.getLocalAddress();
            return local.isAnyLocalAddress() ? Optional.empty() : Optional.of(local);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static boolean isUsable(NetworkInterface network) {
        try {
            return network.isUp() && !network.isLoopback();
        } catch (SocketException e) {
            return false;
        }
    }

    /**
     * Returns the address as text, without the scope suffix (such as {@code %eth0}) that Java appends to some IPv6
     * addresses.
     */
    public static String plain(InetAddress address) {
        return address.getHostAddress().split("%", 2)[0];
    }
}
