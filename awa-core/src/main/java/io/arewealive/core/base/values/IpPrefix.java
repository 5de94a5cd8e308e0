package io.arewealive.core.base.values;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An IP address with the prefix length of its network, such as {@code 10.0.0.50/24} or {@code fd00::50/64}.
 *
 * @param address the address, parsed without a name lookup
 * @param length from 0 to 32, or to 128 for IPv6
 */
public record IpPrefix(InetAddress address, int length) {

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    /**
     * Parses an address with an optional prefix length, which defaults to the length of the address.
     *
     * @throws IllegalArgumentException if the text is invalid; the message describes the expected format
     */
    public static IpPrefix parse(String text) {
        int slash = text.indexOf('/');
        InetAddress address = address(slash < 0 ? text : text.substring(0, slash))
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + text + "\" must be an IP address with a length, such as 10.0.0.50/24 or fd00::50/64"));
        int most = address.getAddress().length * Byte.SIZE;
        String length = slash < 0 ? Integer.toString(most) : text.substring(slash + 1);
        if (!length.matches("\\d{1,3}") || Integer.parseInt(length) > most) {
            throw new IllegalArgumentException("\"" + text + "\" must end with a length from 0 to " + most);
        }
        return new IpPrefix(address, Integer.parseInt(length));
    }

    /** Parses a list that is separated by commas. */
    public static List<IpPrefix> list(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .map(IpPrefix::parse)
                .toList();
    }

    /** Parses an address without a name lookup. */
    private static Optional<InetAddress> address(String text) {
        try {
            return IPV4.matcher(text).matches() || IPV6.matcher(text).matches()
                    ? Optional.of(InetAddress.getByName(text))
                    : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Returns whether an address is in this network. */
    public boolean contains(InetAddress other) {
        return Arrays.equals(network(address), network(other));
    }

    /**
     * Returns whether this is the network address or the broadcast address of an IPv4 network, which no host can have.
     */
    public boolean isNetworkOrBroadcast() {
        byte[] bytes = address.getAddress();
        if (bytes.length != Integer.BYTES || length >= Integer.SIZE - 1) {
            return false;
        }
        int host = ByteBuffer.wrap(bytes).getInt() & (-1 >>> length);
        return host == 0 || host == -1 >>> length;
    }

    /** Returns whether an address is in one of these networks. */
    public static boolean contain(List<IpPrefix> networks, InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }

    private byte[] network(InetAddress of) {
        byte[] bytes = of.getAddress();
        for (int i = 0; i < bytes.length; i++) {
            int bits = Math.max(0, Math.min(Byte.SIZE, length - i * Byte.SIZE));
            bytes[i] &= (byte) (0xff << (Byte.SIZE - bits));
        }
        return bytes;
    }

    /** Returns the address in numeric form. */
    public String ip() {
        return address.getHostAddress();
    }

    @Override
    public String toString() {
        return ip() + "/" + length;
    }

    /** Returns the network, such as {@code 10.0.0.0/24} for {@code 10.0.0.50/24}. */
    public IpPrefix withoutHost() throws UnknownHostException {
        return new IpPrefix(InetAddress.getByAddress(network(address)), length);
    }
}
