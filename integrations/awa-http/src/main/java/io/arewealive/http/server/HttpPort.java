package io.arewealive.http.server;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.config.Setting;
import io.arewealive.http.StatusHandler;
import io.arewealive.node.Node;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.ServerTls;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the web server from the settings. The server uses plain HTTP on a loopback address, and TLS with passwords on
 * any other address.
 */
final class HttpPort {

    private static final Logger LOG = LoggerFactory.getLogger(HttpPort.class);
    private static final String USERS = "awa.jmx.users.";
    private static final String PASSWORD = ".password";
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private final ExtensionContext context;
    private final String bind;
    private final int port;

    private HttpPort(ExtensionContext context) {
        this.context = context;
        this.bind = context.setting("awa.http.bind").orElse("127.0.0.1");
        this.port = Integer.parseInt(context.setting("awa.http.port").orElseThrow());
    }

    static AutoCloseable open(ExtensionContext context) {
        return new HttpPort(context).open();
    }

    private WebServer open() {
        try {
            InetAddress address = InetAddress.getByName(bind);
            boolean isLocal = address.isLoopbackAddress();
            // The port is either on loopback or requires a password.
            StatusHandler endpoints = StatusHandler.withFailureMessages(context.awa());
            List<String> hosts = hosts();
            HttpProtocol protocol = isLocal
                    ? new HttpProtocol(new HostCheck(endpoints, hosts), socket -> socket)
                    : secured(endpoints, hosts);
            String node = context.awa().status().viewer();
            var server = new WebServer(
                    listen(address),
                    protocol,
                    ConnectionLimits.STANDARD,
                    (name, work) -> context.thread(name + "-" + node, work));
            String host =
                    WILDCARDS.contains(bind) ? context.setting("awa.node.host").orElse("localhost") : bind;
            LOG.info("node={} status page at {}://{}/", node, isLocal ? "http" : "https", Node.address(host, port));
            return server;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private HttpProtocol secured(StatusHandler endpoints, List<String> hosts) {
        ServerTls tls = context.tls()
                .orElseThrow(() -> new StartException(
                        Reason.INCOMPLETE,
                        "awa.http.bind: " + bind
                                + " is not a loopback address, so it needs TLS; set awa.security.keystore"));
        boolean publicProbes = context.setting("awa.http.public-probes")
                .map(Boolean::parseBoolean)
                .orElse(false);
        return new HttpProtocol(
                new PasswordCheck(endpoints, passwords(), publicProbes), socket -> tls.secure(socket, hosts));
    }

    private List<String> hosts() {
        return Stream.of(
                        bind,
                        context.setting("awa.node.host").orElse(""),
                        context.setting("awa.http.hosts").orElse(""))
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(host -> !host.isEmpty() && !WILDCARDS.contains(host))
                .toList();
    }

    private Map<String, String> passwords() {
        Map<String, String> byUser = new HashMap<>();
        for (Setting setting : context.effective()) {
            String key = setting.key();
            if (key.startsWith(USERS) && key.endsWith(PASSWORD)) {
                String user = key.substring(USERS.length(), key.length() - PASSWORD.length());
                context.setting(key).ifPresent(password -> byUser.put(user, password));
            }
        }
        return byUser;
    }

    private ServerSocket listen(InetAddress address) throws IOException {
        var socket = new ServerSocket();
        try {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port), ConnectionLimits.BACKLOG);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Returns true if the bind failed because the port is in use.
     *
     * <p>The error message usually says so, but the C library may translate the message. In that case, this method
     * rules out the two other causes. The address is usable if a free port can be bound on it. Privileges are not the
     * cause if the configured port is unprivileged.
     */
    private boolean isInUse(String message) {
        if (message.contains("in use")) {
            return true;
        }
        try (var any = new ServerSocket(0, 1, InetAddress.getByName(bind))) {
            return any.isBound() && port >= FIRST_UNPRIVILEGED_PORT;
        } catch (IOException e) {
            return false;
        }
    }

    private StartException failure(IOException e) {
        String address = Node.address(bind, port);
        String message = String.valueOf(e.getMessage());
        if (e instanceof BindException && isInUse(message)) {
            return new StartException(
                    Reason.PORT_IN_USE,
                    "awa.http.port: " + address + " is in use; stop the other process, or configure another port",
                    e);
        }
        if (e instanceof UnknownHostException || (e instanceof BindException && message.contains("assign"))) {
            return new StartException(
                    Reason.NOT_YET,
                    "awa.http.bind: " + bind + " is currently not an address of this machine (" + message
                            + "); " + (context.isEmbedded() ? "wait until" : "restart when")
                            + " the network is up, or configure another address",
                    e);
        }
        return new StartException(
                Reason.INCOMPLETE,
                "awa.http.port: " + address + " cannot be opened (" + message
                        + "); configure another port (1024 or higher for unprivileged users)",
                e);
    }
}
