package io.arewealive.core.packages.host;

import io.arewealive.core.base.values.IpPrefix;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the kernel send IPv4 ARP requests, because Java has no raw sockets. Before the kernel can deliver a datagram,
 * it broadcasts a request for the destination's link-layer address. Every host on the network updates its ARP cache
 * from that request (RFC 826).
 */
final class KernelArp {

    private static final int DISCARD_PORT = 9;

    /**
     * Bit masks that flip host bits of an address to get other addresses in the same network. One mask is not enough,
     * because the kernel sends no ARP request for one of its own addresses, or for an address that it has just
     * resolved.
     */
    private static final int[] HOST_BITS = {0x55, 0x2a, 0x7f};

    private KernelArp() {}

    /** Requests the link-layer address of a host; the reply appears in the kernel's neighbor table. */
    static void resolve(InetAddress host) throws IOException {
        try (var socket = new DatagramSocket()) {
            send(socket, host);
        }
    }

    /** Announces an address of this host, by causing an ARP request for a neighbor with that address as the sender. */
    static void announce(InetAddress own, InetAddress neighbour) throws IOException {
        try (var socket = new DatagramSocket(new InetSocketAddress(own, 0))) {
            send(socket, neighbour);
        }
    }

    /**
     * Returns a few other addresses in the same network as {@code own}. Returns an empty list if the network is too
     * small to have such addresses. Addresses outside the network are no substitute, because a datagram to them would
     * leave the network.
     */
    static List<InetAddress> neighbours(InetAddress own, int length) throws UnknownHostException {
        List<InetAddress> neighbours = new ArrayList<>();
        for (int bits : length < Integer.SIZE - 1 ? HOST_BITS : new int[0]) {
            byte[] bytes = own.getAddress();
            bytes[bytes.length - 1] ^= (byte) (bits & (-1 >>> length));
            var neighbour = new IpPrefix(InetAddress.getByAddress(bytes), length);
            if (!neighbour.address().equals(own) && !neighbour.isNetworkOrBroadcast()) {
                neighbours.add(neighbour.address());
            }
        }
        return neighbours;
    }

    private static void send(DatagramSocket socket, InetAddress destination) throws IOException {
        try {
            socket.send(new DatagramPacket(new byte[1], 1, destination, DISCARD_PORT));
        } catch (SocketException e) {
            // Ignore the ICMP error for an earlier datagram. The ARP request was sent.
        }
    }
}
