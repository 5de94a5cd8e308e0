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
 * Sends ARP requests for IPv4 through the kernel, since Java has no raw sockets: before the kernel can deliver a datagram it broadcasts a
 * request for the link-layer address of the destination. Every host on the network updates its ARP cache from that request (RFC 826).
 */
final class KernelArp {

    private static final int DISCARD_PORT = 9;

    /** Several destinations, because the kernel sends no request for its own address, or for one that it has just resolved. */
    private static final int[] HOST_BITS = {0x55, 0x2a, 0x7f};

    private KernelArp() {}

    /** Requests the link-layer address of a host; the reply appears in the kernel's neighbour table. */
    static void resolve(InetAddress host) throws IOException {
        try (var socket = new DatagramSocket()) {
            send(socket, host);
        }
    }

    /** Announces an address of this host, by a request for a neighbour that has it as its source. */
    static void announce(InetAddress own, InetAddress neighbour) throws IOException {
        try (var socket = new DatagramSocket(new InetSocketAddress(own, 0))) {
            send(socket, neighbour);
        }
    }

    /** Returns other addresses of the network; none if it has no room for them, because a datagram would leave the network then. */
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
            // an ICMP error for an earlier datagram; the ARP request was sent
        }
    }
}
