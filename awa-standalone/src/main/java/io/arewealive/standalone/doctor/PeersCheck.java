package io.arewealive.standalone.doctor;

import io.arewealive.core.network.transport.TcpTable;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.node.Node;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Checks whether this machine can reach its peers, and whether the peers can reach this machine. */
final class PeersCheck {

    private static final String SUBJECT = "peer";
    private static final int TIMEOUT_MILLIS = 2_000;

    private PeersCheck() {}

    static List<Finding> findings(DoctorContext context) {
        return context.peers().stream()
                .flatMap(peer -> findings(peer, context).stream())
                .toList();
    }

    private static List<Finding> findings(HostPort peer, DoctorContext context) {
        try {
            InetAddress[] addresses = InetAddress.getAllByName(peer.host());
            List<Finding> found = new ArrayList<>();
            Arrays.stream(addresses)
                    .map(address -> checkOutbound(peer, address, context))
                    .forEach(found::addAll);
            found.add(checkInbound(peer, addresses, context));
            return found;
        } catch (UnknownHostException e) {
            return List.of(Finding.fail(
                    SUBJECT, peer.host() + " cannot be resolved here", "correct the name, or specify" + " an address"));
        }
    }

    private static List<Finding> checkOutbound(HostPort peer, InetAddress address, DoctorContext context) {
        String text = address.getHostAddress();
        String where = peer.host().equals(text) ? peer.toString() : peer + " (" + text + ")";
        long begin = System.nanoTime();
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, peer.port()), TIMEOUT_MILLIS);
            String took = String.format(java.util.Locale.ROOT, "%.1f ms", (System.nanoTime() - begin) / 1e6);
            Finding reached = Finding.ok(SUBJECT, where + " is reachable from here in " + took);
            if (!usesTls(context)) {
                return List.of(reached);
            }
            return new Handshake(context.config())
                    .with(where, address, peer.port())
                    .map(greeted -> List.of(reached, greeted))
                    .orElse(List.of(reached));
        } catch (java.net.ConnectException e) {
            return List.of(Finding.fail(
                    SUBJECT,
                    where + " refuses connections (" + e.getMessage() + ")",
                    "start its server; check that it listens there (awa.bind), and that no firewall rejects"
                            + " connections"));
        } catch (IOException e) {
            return List.of(Finding.fail(
                    SUBJECT,
                    where + " is not reachable from here (" + e.getMessage() + ")",
                    "check the address, the routes and the firewalls in between; the port must be open in both"
                            + " directions"));
        }
    }

    /**
     * Returns true if the TLS handshake should be tested. Returns false if the local server runs without keys, because
     * the handshake would fail. A server runs without keys if it listens on loopback, or if its configuration allows
     * that.
     */
    private static boolean usesTls(DoctorContext context) {
        return context.status().map(status -> status.security().equals("tls")).orElse(true);
    }

    /**
     * Checks whether the peer can reach this machine. This can be verified only if the peer has opened a connection to
     * the local server; servers keep such connections open.
     */
    private static Finding checkInbound(HostPort peer, InetAddress[] addresses, DoctorContext context) {
        String cannot = "cannot test from here whether " + peer + " can reach this machine: ";
        String there = "on that node, run: awa doctor --peer " + own(context);
        Optional<NodeStatus> self = context.status().flatMap(PeersCheck::self);
        if (self.isEmpty()) {
            return Finding.warn(SUBJECT, cannot + "no server is running here", there);
        }
        if (isConnectedFrom(List.of(addresses), self.get().port())) {
            return Finding.ok(
                    SUBJECT,
                    peer + " has opened a connection to this server, so it can reach port "
                            + self.get().port());
        }
        boolean online = context.status().stream()
                .flatMap(status -> status.nodes().stream())
                .anyMatch(node -> node.host().equals(peer.host())
                        && node.port() == peer.port()
                        && node.state() == NodeState.ONLINE);
        return Finding.warn(
                SUBJECT,
                cannot
                        + (online
                                ? "both nodes use a connection that this server has opened"
                                : "it has no connection to this server"),
                there);
    }

    private static boolean isConnectedFrom(List<InetAddress> addresses, int port) {
        try {
            return TcpTable.find(
                            port,
                            entry -> entry.isEstablished()
                                    && entry.local().getPort() == port
                                    && addresses.contains(entry.remote().getAddress()))
                    .isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<NodeStatus> self(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.id().equals(status.viewerId()))
                .findFirst();
    }

    private static String own(DoctorContext context) {
        return context.status()
                .flatMap(PeersCheck::self)
                .map(NodeStatus::address)
                .or(() -> context.config()
                        .map(config -> Node.address(
                                config.identity().host(),
                                config.identity().port().orElse(HostPort.DEFAULT_PORT))))
                .orElse("HOST:PORT of this machine");
    }
}
