package io.arewealive.snmp.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snmp4j.TransportStateReference;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.UdpTransportMapping;

/**
 * One UDP port on one or more local addresses, with a channel for each: a response must be sent from the address at which the request
 * arrived, and Java does not reveal that address.
 *
 * <p>One daemon thread reads messages and answers them. A message that causes an exception is counted and dropped; the thread continues.
 */
final class Socket extends UdpTransportMapping {

    private static final Logger LOG = LoggerFactory.getLogger(Socket.class);
    private static final int MAX_MESSAGE_BYTES = 65_507;
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;
    private static final int MAX_MESSAGES_PER_TURN = 64; // messages read from one channel before the next one
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Selector selector = Selector.open();
    private final Map<String, DatagramChannel> channels = new HashMap<>(); // by address and scope; guarded by itself
    private final Thread thread;
    private volatile boolean listening;
    private volatile Optional<DatagramChannel> lastChannel =
            Optional.empty(); // the channel that received the last message
    private Runnable periodicTask = () -> {};
    private long taskIntervalNanos = Duration.ofDays(1).toNanos();
    private long failureCount; // used only by the thread

    /**
     * Creates a socket that does not listen on any address yet.
     *
     * @param port 0 for a free port
     * @param threads creates the thread of this socket
     */
    Socket(int port, ThreadFactory threads) throws IOException {
        super(new UdpAddress(
                InetAddress.getLoopbackAddress(), port)); // without an address, it would resolve the name of this host
        this.maxInboundMessageSize = MAX_MESSAGE_BYTES;
        this.thread = threads.newThread(this::run);
        setAsyncMsgProcessingSupported(false);
    }

    /**
     * Creates a socket that listens on this address.
     *
     * @throws java.net.BindException if the port is in use, or this machine does not have the address
     */
    static Socket bind(InetAddress address, int port, ThreadFactory threads) throws IOException {
        var socket = new Socket(port, threads);
        for (IOException failure : socket.listenAt(List.of(address)).values()) {
            socket.close();
            throw failure;
        }
        return socket;
    }

    /**
     * Listens on these addresses and on no others.
     *
     * @return the addresses on which this was not possible, with the reason
     */
    Map<String, IOException> listenAt(Collection<InetAddress> addresses) {
        Map<String, IOException> failures = new LinkedHashMap<>();
        synchronized (channels) {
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
        }
        return failures;
    }

    /** Returns whether this is the wildcard address, or a channel for the wildcard address is open. */
    private boolean isCatchAll(InetAddress address) {
        return address.isAnyLocalAddress()
                || channels.keySet().stream()
                        .anyMatch(each -> each.equals("0.0.0.0") || each.equals("0:0:0:0:0:0:0:0"));
    }

    /**
     * Sets whether another channel may bind the port on the wildcard address, or on an address in addition to it. This is permitted only
     * while this socket opens a channel; otherwise another process could take over the port.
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
            channel.bind(new InetSocketAddress(address, udpAddress.getPort()));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
            if (lastChannel.isEmpty()) {
                lastChannel = Optional.of(channel);
                udpAddress = new UdpAddress(address, ((InetSocketAddress) channel.getLocalAddress()).getPort());
            }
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

    /** Sets a task that the thread of this socket runs periodically. Must be called before {@link #listen}. */
    void setPeriodicTask(Duration time, Runnable task) {
        taskIntervalNanos = time.toNanos();
        periodicTask = task;
    }

    @Override
    public void listen() {
        listening = true;
        thread.start();
    }

    @Override
    public boolean isListening() {
        return listening;
    }

    /**
     * Sends from the channel that received the last message. A request is answered on the thread that has just received it, so the response
     * leaves from the address at which the request arrived.
     */
    @Override
    public void sendMessage(
            UdpAddress target, byte[] message, TransportStateReference reference, long timeout, int retries)
            throws IOException {
        DatagramChannel channel =
                lastChannel.orElseThrow(() -> new IOException("there is no local address to send from"));
        var to = new InetSocketAddress(target.getInetAddress(), target.getPort());
        if (channel.send(ByteBuffer.wrap(message), to) == 0) {
            throw new IOException("the send buffer of the network is full");
        }
    }

    @Override
    public void close() throws IOException {
        listening = false;
        selector.wakeup();
        if (Thread.currentThread() != thread && thread.isAlive()) {
            try {
                thread.join(TIMEOUT.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        selector.close();
        listenAt(List.of());
    }

    private void run() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_MESSAGE_BYTES);
        long next = System.nanoTime() + taskIntervalNanos;
        while (listening) {
            try {
                selector.select(Math.max(1, (next - System.nanoTime()) / 1_000_000));
                for (SelectionKey key : selector.selectedKeys().toArray(SelectionKey[]::new)) {
                    read((DatagramChannel) key.channel(), buffer);
                }
                selector.selectedKeys().clear();
                if (System.nanoTime() - next >= 0) {
                    next = System.nanoTime() + taskIntervalNanos;
                    periodicTask.run();
                }
            } catch (ClosedSelectorException e) {
                listening = false;
            } catch (IOException | RuntimeException e) {
                if (shouldLogFailure()) {
                    LOG.warn("snmp: reading from port {} failed and will be retried", udpAddress.getPort(), e);
                }
            }
        }
    }

    private void read(DatagramChannel channel, ByteBuffer buffer) throws IOException {
        for (int i = 0; i < MAX_MESSAGES_PER_TURN && listening; i++) {
            buffer.clear();
            var from = (InetSocketAddress) channel.receive(buffer);
            if (from == null) {
                return;
            }
            buffer.flip();
            byte[] message = new byte[buffer.remaining()];
            buffer.get(message);
            lastChannel = Optional.of(channel);
            take(new UdpAddress(from.getAddress(), from.getPort()), message);
        }
    }

    private void take(UdpAddress from, byte[] message) {
        var reference = new TransportStateReference(
                this, from, null, SecurityLevel.undefined, SecurityLevel.undefined, false, this);
        try {
            fireProcessMessage(from, ByteBuffer.wrap(message), reference);
        } catch (Throwable e) { // one message must not end the agent's thread
            if (shouldLogFailure()) {
                LOG.warn(
                        "snmp: a message of {} octets from {} caused an exception and was dropped; failures so far: {}",
                        message.length,
                        from,
                        failureCount,
                        e);
            }
        }
    }

    /**
     * Counts a failure, and returns whether to log it. Only the 1st, 2nd, 4th, 8th, … failure is logged, so that a peer cannot fill the
     * log.
     */
    private boolean shouldLogFailure() {
        failureCount++;
        return Long.bitCount(failureCount) == 1;
    }
}
