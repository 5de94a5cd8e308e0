package io.arewealive.snmp.agent;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * An IP network.
 *
 * @param address any address of the network
 * @param bits the length of the prefix
 */
public record Subnet(InetAddress address, int bits) {

    private static final int BYTE = 8;

    /**
     * Parses {@code 10.1.2.3}, {@code 10.0.0.0/8}, {@code ::1} or {@code fd00::/8}. Host names are rejected, because
     * they would have to be resolved.
     *
     * @throws IllegalArgumentException if the text is invalid; the message states the rule
     */
    public static Subnet parse(String text) {
        String[] parts = text.split("/", 2);
        boolean literal =
                parts[0].matches("\\d{1,3}(\\.\\d{1,3}){3}") || parts[0].matches("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
        if (!literal) {
            throw invalid(text);
        }
        try {
            InetAddress address = InetAddress.getByName(parts[0]);
            int most = address.getAddress().length * BYTE;
            int bits = parts.length == 1 ? most : Integer.parseInt(parts[1]);
            if (bits < 0 || bits > most) {
                throw invalid(text);
            }
            return new Subnet(address, bits);
        } catch (UnknownHostException | NumberFormatException e) {
            throw (IllegalArgumentException) invalid(text).initCause(e);
        }
    }

    /** Returns whether the network contains this address. */
    public boolean contains(InetAddress other) {
        byte[] mine = address.getAddress();
        byte[] its = other.getAddress();
        if (mine.length != its.length) {
            return false;
        }
        for (int bit = 0; bit < bits; bit++) {
            int mask = 0x80 >> (bit % BYTE);
            if (((mine[bit / BYTE] ^ its[bit / BYTE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "\"" + text + "\" must be an address or a network, such as 10.1.2.3, 10.0.0.0/8 or fd00::/8");
    }
}
