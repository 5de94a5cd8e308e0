package io.arewealive.core.network;

import io.arewealive.core.network.peers.CancellableGms;
import io.arewealive.core.network.peers.SuspicionProtocol;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelOptions.Advertised;
import io.arewealive.core.network.setup.ChannelOptions.Listen;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.core.network.transport.TcpTransport;
import io.arewealive.core.security.HostResolver;
import io.arewealive.core.security.OwnAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.NoBundler;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.UNICAST4;
import org.jgroups.stack.LargestWinningPolicy;
import org.jgroups.stack.Protocol;

/** Configures the JGroups protocols; comments give the reasons for values that differ from the defaults. */
public final class ProtocolStack {

    private static final int MAX_WORKERS = 64;
    private static final int WORKER_IDLE_MILLIS = 5_000;
    private static final int WINDOW = 128;
    // The interval is long because TCP loses few messages, and each check costs CPU time.
    private static final int RETRANSMIT_MILLIS = 1_000;
    private static final int MAX_JOIN_ATTEMPTS = 25;
    private static final int LEAVE_MILLIS = 300;

    private ProtocolStack() {}

    /** Applies the settings that all transports have in common. */
    public static void configure(TP transport, ChannelThreads threads) {
        transport.useVirtualThreads(false);
        transport.setThreadFactory(threads);
        transport
                .getThreadPool()
                .setMinThreads(0)
                .setMaxThreads(MAX_WORKERS)
                .setKeepAliveTime(WORKER_IDLE_MILLIS)
                .setIncreaseMaxSizeDynamically(false);
        // Do not bundle, because the transport has its own queue for each destination.
        transport.setBundler(new NoBundler());
        // Do not log discarded messages, because other clusters in the same network are normal.
        transport.logDiscardMsgs(false);
        transport.logDiscardMsgsVersion(false);
    }

    /** Sets the address that the transport binds to and the address that it advertises to other nodes. */
    static void configureAddresses(TcpTransport tcp, ChannelOptions options) throws UnknownHostException {
        Listen listen = options.listen();
        InetAddress bind = InetAddress.getByName(listen.host());
        tcp.setBindAddr(bind);
        tcp.setBindPort(listen.port());
        tcp.setPortRange(listen.lastPort() - listen.port());
        tcp.setExternalAddr(null);
        tcp.setExternalPort(0);
        if (options.advertised().isPresent()) {
            Advertised advertised = options.advertised().get();
            tcp.setExternalAddr(addressOf(advertised, options));
            tcp.setExternalPort(advertised.port());
        } else if (bind.isAnyLocalAddress()) {
            tcp.setExternalAddr(localAddress());
        }
        boolean isOne = options.advertised().isEmpty() && !bind.isAnyLocalAddress();
        ChannelTiming timing = options.timing();
        tcp.dialling(isOne ? bind : null, (int) timing.connect().toMillis(), (int)
                timing.handshake().toMillis());
    }

    private static InetAddress addressOf(Advertised advertised, ChannelOptions options) throws UnknownHostException {
        var resolver = new HostResolver(options.listen().host());
        try {
            return resolver.advertised(advertised.host(), options.peers());
        } catch (UnknownHostException e) {
            if (advertised.previous().isEmpty()) {
                throw e;
            }
            return InetAddress.getByName(advertised.previous().get());
        }
    }

    /** Returns whether the host is currently an address of this machine. */
    static boolean isLocal(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (UnknownHostException | SocketException e) {
            return false;
        }
    }

    /**
     * Returns the protocols above discovery. Only membership messages are sent reliably, so small windows are
     * sufficient.
     */
    static List<Protocol> upperProtocols(ChannelTiming timing, SuspicionProtocol suspicion, CancellableGms membership) {
        MERGE3 merge = new MERGE3();
        merge.setMinInterval(timing.mergeMin().toMillis());
        merge.setMaxInterval(timing.mergeMax().toMillis());
        membership
                .printLocalAddress(false)
                .setJoinTimeout(timing.join().toMillis())
                .setMaxJoinAttempts(MAX_JOIN_ATTEMPTS)
                .setMergeTimeout(timing.merge().toMillis())
                .setViewAckCollectionTimeout(timing.join().toMillis())
                .setLeaveTimeout(LEAVE_MILLIS)
                .logCollectMessages(false)
                .logViewWarnings(false);
        // Keep the largest subgroup's coordinator in a merge, because a new coordinator must connect to all members.
        membership.setMembershipChangePolicy(new LargestWinningPolicy());
        NAKACK4 broadcast = new Broadcast();
        broadcast.capacity(WINDOW).logDiscardMessages(false).logNotFoundMessages(false);
        broadcast.setXmitInterval(RETRANSMIT_MILLIS);
        UNICAST4 unicast = new Unicast();
        unicast.capacity(WINDOW);
        unicast.setXmitInterval(RETRANSMIT_MILLIS);
        return List.of(merge, suspicion, broadcast, unicast, membership);
    }

    /**
     * A NAKACK4 that silently ignores acknowledgments from non-members. A new member may acknowledge a message before
     * this node has installed the new view. JGroups ignores such an acknowledgment too, but logs a warning.
     */
    static final class Broadcast extends NAKACK4 {

        Broadcast() {
            setId(ClassConfigurator.getProtocolId(NAKACK4.class));
        }

        /** Returns the name of the base protocol, which is used to name the MBean. */
        @Override
        public String getName() {
            return NAKACK4.class.getSimpleName();
        }

        @Override
        protected void handleAck(Address sender, long number) {
            if (members.contains(sender)) {
                super.handleAck(sender, number);
            }
        }
    }

    /**
     * A UNICAST4 that limits the cache of messages that arrive before their sender's first message. JGroups would
     * otherwise keep such messages forever. Dropped messages are retransmitted.
     */
    private static final class Unicast extends UNICAST4 {

        private static final int MAX_EARLY_MESSAGES = 16;

        Unicast() {
            setId(ClassConfigurator.getProtocolId(UNICAST4.class));
        }

        @Override
        protected void handleDataReceived(
                Address sender, long number, short connection, boolean first, Message message) {
            super.handleDataReceived(sender, number, connection, first, message);
            if (!msg_cache.isEmpty() && msg_cache.size() > MAX_EARLY_MESSAGES) {
                msg_cache.clear();
            }
        }
    }

    private static InetAddress localAddress() throws UnknownHostException {
        return InetAddress.getByName(OwnAddress.choose(List.of()).text());
    }
}
