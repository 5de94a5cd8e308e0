package io.arewealive.snmp.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The channels of one UDP port, one for each local address. Guarded by its {@link Socket}. */
final class PortChannels {

    private static final Logger LOG = LoggerFactory.getLogger(PortChannels.class);
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

    private final Selector selector;
    private final Map<String, DatagramChannel> channels = new LinkedHashMap<>(); // key: address and scope
    private int port;

    /**
     * Creates an instance without any open channels.
     *
     * @param port the UDP port, or 0 to pick a free port when the first channel is opened
     */
    PortChannels(int port, Selector selector) {
        this.port = port;
        this.selector = selector;
    }

    int port() {
        return port;
    }

    Optional<DatagramChannel> first() {
        return channels.values().stream().findFirst();
    }

    /**
     * Listens on the given addresses, and closes the channels of all other addresses.
     *
     * @return the addresses that could not be bound, with the cause of each failure
     */
    Map<String, IOException> listenAt(Collection<InetAddress> addresses) {
        Map<String, IOException> failures = new LinkedHashMap<>();
        List<String> wanted =
                addresses.stream().map(InetAddress::getHostAddress).toList();
        channels.entrySet().removeIf(each -> !wanted.contains(each.getKey()) && close(each.getValue()));
        for (InetAddress address : addresses) {
            try {
                if (!channels.containsKey(address.getHostAddress())) {
                    setReuseAddress(isCatchAll(address));
                    channels.put(address.getHostAddress(), open(address));
                }
            } catch (IOException e) {
                failures.put(address.getHostAddress(), e);
            } finally {
                setReuseAddress(false);
            }
        }
        return failures;
    }

    /** Returns true if the given address is the wildcard address, or if a wildcard channel is already open. */
    private boolean isCatchAll(InetAddress address) {
        return address.isAnyLocalAddress()
                || channels.keySet().stream()
                        .anyMatch(each -> each.equals("0.0.0.0") || each.equals("0:0:0:0:0:0:0:0"));
    }

    /**
     * Enables or disables {@code SO_REUSEADDR} on all open channels. The option lets a wildcard channel and channels
     * for specific addresses share the port. It is enabled only while a channel is being opened, because it would also
     * let another process take over the port.
     */
    private void setReuseAddress(boolean shared) {
        for (DatagramChannel channel : channels.values()) {
            try {
                channel.setOption(StandardSocketOptions.SO_REUSEADDR, shared);
            } catch (IOException e) {
                LOG.debug("snmp: changing SO_REUSEADDR of a channel failed: {}", e.toString());
            }
        }
    }

    private DatagramChannel open(InetAddress address) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, isCatchAll(address));
            channel.bind(new InetSocketAddress(address, port));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
            port = channel.socket().getLocalPort();
            return channel;
        } catch (UnsupportedAddressTypeException e) {
            channel.close();
            throw new IOException("this machine or its Java runtime does not support IPv6", e);
        } catch (ClosedSelectorException e) {
            channel.close();
            throw new ClosedChannelException();
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static boolean close(DatagramChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("snmp: a channel cannot be closed: {}", e.toString());
        }
        return true;
    }
}
