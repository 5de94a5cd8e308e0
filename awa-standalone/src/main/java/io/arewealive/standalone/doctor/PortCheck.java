package io.arewealive.standalone.doctor;

import io.arewealive.core.security.HostResolver;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/** Checks that the running server responds on the node's port or, if no server is running, that the port is free. */
final class PortCheck {

    private static final String SUBJECT = "port";
    private static final int LAST_DEFAULT_PORT = 7809;
    private static final int TIMEOUT_MILLIS = 2_000;

    private PortCheck() {}

    static List<Finding> findings(DoctorContext context) {
        Optional<NodeStatus> self = context.status()
                .flatMap(status -> status.nodes().stream()
                        .filter(node -> node.id().equals(status.viewerId()))
                        .findFirst());
        if (self.isPresent()) {
            String bind = context.config()
                    .map(config -> config.network().bind())
                    .orElse(self.get().host());
            return List.of(answers(self.get().host(), self.get().port(), new HostResolver(bind)));
        }
        return context.config().map(PortCheck::free).map(List::of).orElse(List.of());
    }

    private static Finding answers(String host, int port, HostResolver resolver) {
        String where = host + ":" + port;
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(resolver.first(host), port), TIMEOUT_MILLIS);
            return Finding.ok(SUBJECT, "the local server responds at " + where);
        } catch (IOException e) {
            return Finding.warn(
                    SUBJECT,
                    "the local server does not respond at " + where + " from this machine (" + e.getMessage() + ")",
                    "this is expected behind a NAT router; otherwise check awa.bind,"
                            + " awa.node.host and the firewall");
        }
    }

    private static Finding free(AwaConfig config) {
        String bind = config.network().bind();
        int first = config.identity().port().orElse(HostPort.DEFAULT_PORT);
        int last = config.identity().port().orElse(LAST_DEFAULT_PORT);
        for (int port = first; port <= last; port++) {
            if (isFree(bind, port)) {
                return Finding.ok(SUBJECT, bind + ":" + port + " is free for a server");
            }
        }
        return Finding.fail(
                SUBJECT,
                first == last
                        ? bind + ":" + first + " is in use, and no server with this data directory is running"
                        : "the ports " + first + " to " + last + " of " + bind + " are in use",
                "find the process that uses it (ss -ltnp), or set awa.node.port");
    }

    private static boolean isFree(String bind, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(bind), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
