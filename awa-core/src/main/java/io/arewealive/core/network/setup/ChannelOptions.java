package io.arewealive.core.network.setup;

import io.arewealive.core.security.ClusterKeys;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The options of a channel.
 *
 * @param clusterName the name that all nodes of the cluster share; nodes with another name cannot join the view
 * @param self the id of this node
 * @param nodeName the name of this node, for log lines
 * @param incarnation a number that grows with each start of this node
 * @param listen the address to listen on
 * @param advertised the address at which other nodes reach this one, if it differs from {@code listen} (address
 *     translation)
 * @param peers the addresses, in the form {@code host:port}, at which to discover other nodes initially
 * @param timing the timeouts and intervals
 * @param transport the transport protocol
 * @param hostChannel an {@code org.jgroups.JChannel} of the embedding application, connected or not, to use instead of
 *     a separate one; {@code listen}, {@code advertised}, {@code peers}, {@code timing} and {@code transport} then have
 *     no effect
 * @param keys the keys of the cluster for TLS between the nodes; without them, connections are neither encrypted nor
 *     authenticated
 * @param isInsecure whether a node without keys admits other users of its host
 */
public record ChannelOptions(
        String clusterName,
        NodeId self,
        String nodeName,
        long incarnation,
        Listen listen,
        Optional<Advertised> advertised,
        List<String> peers,
        ChannelTiming timing,
        Transport transport,
        Optional<Object> hostChannel,
        Optional<ClusterKeys> keys,
        boolean isInsecure) {

    /** The default port. */
    public static final int DEFAULT_PORT = 7800;

    /** The transport protocol. */
    public enum Transport {
        /** TCP, with one connection between any two nodes. */
        TCP,
        /** Calls within one JVM, for tests with many nodes; all nodes with the same cluster name find each other. */
        SHARED_LOOPBACK
    }

    /**
     * The address to listen on.
     *
     * @param host a host name or address of this machine
     * @param port the port
     * @param portIsFixed whether the operator has chosen the port; otherwise the next nine ports are also tried
     */
    public record Listen(String host, int port, boolean portIsFixed) {

        private static final int ADDITIONAL_PORTS = 9;

        /** Returns the last port that is tried. */
        public int lastPort() {
            return portIsFixed ? port : Math.min(65_535, port + ADDITIONAL_PORTS);
        }

        /** Checks the port. */
        public Listen {
            Objects.requireNonNull(host, "host");
            requirePort(port);
        }
    }

    /**
     * The address at which other nodes reach this one.
     *
     * @param host a host name or address that other nodes can resolve
     * @param port the forwarded port; 0 if it is the port that this node listens on
     * @param previous the address that the host name had at an earlier startup, used while the name cannot be resolved
     */
    public record Advertised(String host, int port, Optional<String> previous) {
        /** Checks the port. */
        public Advertised {
            Objects.requireNonNull(host, "host");
            if (port != 0) {
                requirePort(port);
            }
        }
    }

    /** Validates the values. */
    public ChannelOptions {
        if (clusterName.isBlank()) {
            throw new IllegalArgumentException("the cluster name is blank");
        }
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(nodeName, "nodeName");
        Objects.requireNonNull(listen, "listen");
        Objects.requireNonNull(advertised, "advertised");
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(transport, "transport");
        Objects.requireNonNull(hostChannel, "hostChannel");
        peers = List.copyOf(peers);
        Objects.requireNonNull(keys, "keys");
    }

    /** Returns options for a node on the loopback address with the default port and timing. */
    public static ChannelOptions of(String clusterName, NodeId self, String nodeName, long incarnation) {
        return new ChannelOptions(
                clusterName,
                self,
                nodeName,
                incarnation,
                new Listen("127.0.0.1", DEFAULT_PORT, false),
                Optional.empty(),
                List.of(),
                ChannelTiming.DEFAULT,
                Transport.TCP,
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /** Returns a copy with another node id. */
    public ChannelOptions as(NodeId newSelf) {
        return new ChannelOptions(
                clusterName,
                newSelf,
                nodeName,
                incarnation,
                listen,
                advertised,
                peers,
                timing,
                transport,
                hostChannel,
                keys,
                isInsecure);
    }

    /** Returns a copy with another address to listen on. */
    public ChannelOptions listenOn(String host, int port, boolean portIsFixed) {
        return new ChannelOptions(
                clusterName,
                self,
                nodeName,
                incarnation,
                new Listen(host, port, portIsFixed),
                advertised,
                peers,
                timing,
                transport,
                hostChannel,
                keys,
                isInsecure);
    }

    /** Returns a copy with other initial peers. */
    public ChannelOptions withPeers(List<String> newPeers) {
        return new ChannelOptions(
                clusterName,
                self,
                nodeName,
                incarnation,
                listen,
                advertised,
                newPeers,
                timing,
                transport,
                hostChannel,
                keys,
                isInsecure);
    }

    /** Returns a copy with another transport. */
    public ChannelOptions over(Transport newTransport) {
        return new ChannelOptions(
                clusterName,
                self,
                nodeName,
                incarnation,
                listen,
                advertised,
                peers,
                timing,
                newTransport,
                hostChannel,
                keys,
                isInsecure);
    }

    private static void requirePort(int port) {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port " + port + " is not between 1 and 65535");
        }
    }
}
