package io.arewealive.snmp.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snmp4j.TransportStateReference;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.UdpTransportMapping;

/**
 * An SNMP transport that listens on one or more UDP ports and local addresses. Each pair of address and port has its
 * own channel, because a response must be sent from the address at which the request arrived, and Java does not reveal
 * that address for a wildcard channel.
 *
 * <p>One daemon thread reads messages and answers them. A message that causes an exception is counted and dropped; the
 * thread continues.
 */
final class Socket extends UdpTransportMapping {

    private static final Logger LOG = LoggerFactory.getLogger(Socket.class);
    private static final int MAX_MESSAGE_BYTES = 65_507;
    private static final int MAX_MESSAGES_PER_TURN = 64; // read from one channel before the next channel is served
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Selector selector = Selector.open();
    private final Map<Integer, PortChannels> ports = new HashMap<>(); // guarded by itself
    private final Thread thread;
    private volatile boolean listening;
    private volatile Optional<DatagramChannel> lastChannel =
            Optional.empty(); // the channel that received the last message
    private Runnable periodicTask = () -> {};
    private Supplier<Duration> taskInterval = () -> Duration.ofDays(1);
    private Function<byte[], Optional<byte[]>> interceptor = message -> Optional.empty();
    private long failureCount; // used only by the socket thread

    /**
     * Creates a socket that does not listen on any address yet.
     *
     * @param port the UDP port, or 0 for a free port
     * @param threads creates the socket thread
     */
    Socket(int port, ThreadFactory threads) throws IOException {
        super(new UdpAddress(InetAddress.getLoopbackAddress(), port)); // an explicit address avoids a host name lookup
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
     * Binds this socket's port on the given addresses, and unbinds it on all other addresses.
     *
     * @return the addresses that could not be bound, with the cause of each failure
     */
    Map<String, IOException> listenAt(Collection<InetAddress> addresses) {
        return listenAt(udpAddress.getPort(), addresses);
    }

    /** Like {@link #listenAt(Collection)}, but for the given port. The other ports of this socket are not affected. */
    Map<String, IOException> listenAt(int port, Collection<InetAddress> addresses) {
        synchronized (ports) {
            PortChannels channels = ports.getOrDefault(port, new PortChannels(port, selector));
            ports.remove(port);
            Map<String, IOException> failures = channels.listenAt(addresses);
            channels.first().ifPresent(channel -> {
                ports.put(channels.port(), channels);
                if (lastChannel.filter(DatagramChannel::isOpen).isEmpty()) {
                    lastChannel = Optional.of(channel);
                    udpAddress = new UdpAddress(channel.socket().getLocalAddress(), channels.port());
                }
            });
            return failures;
        }
    }

    /**
     * Sets the function that answers non-SNMP datagrams. The function returns the reply, or empty to pass the datagram
     * on to the SNMP engine. Must be called before {@link #listen}.
     */
    void setInterceptor(Function<byte[], Optional<byte[]>> replies) {
        interceptor = replies;
    }

    /** Sets a task that the socket thread runs periodically. Must be called before {@link #listen}. */
    void setPeriodicTask(Supplier<Duration> interval, Runnable task) {
        taskInterval = interval;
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
     * Sends from the channel that received the last message. A request is answered on the thread that has just received
     * it, so the response leaves from the address at which the request arrived.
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
        synchronized (ports) {
            ports.values().forEach(channels -> channels.listenAt(List.of()));
            ports.clear();
        }
    }

    private void run() {
        ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_MESSAGE_BYTES);
        long next = System.nanoTime() + taskInterval.get().toNanos();
        while (listening) {
            try {
                selector.select(Math.max(1, (next - System.nanoTime()) / 1_000_000));
                for (SelectionKey key : selector.selectedKeys().toArray(SelectionKey[]::new)) {
                    read((DatagramChannel) key.channel(), buffer);
                }
                selector.selectedKeys().clear();
                if (System.nanoTime() - next >= 0) {
                    next = System.nanoTime() + taskInterval.get().toNanos();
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
            Optional<byte[]> reply = interceptor.apply(message);
            if (reply.isPresent()) {
                sendMessage(from, reply.get(), reference, 0, 0);
            } else {
                fireProcessMessage(from, ByteBuffer.wrap(message), reference);
            }
        } catch (Throwable e) { // one message must not kill the socket thread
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
     * Counts a failure, and returns whether to log it. Only the 1st, 2nd, 4th, 8th, … failure is logged, so that a peer
     * cannot fill the log.
     */
    private boolean shouldLogFailure() {
        failureCount++;
        return Long.bitCount(failureCount) == 1;
    }
}
