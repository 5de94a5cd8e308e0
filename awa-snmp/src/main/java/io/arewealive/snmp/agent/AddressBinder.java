package io.arewealive.snmp.agent;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps one port of an agent bound to the configured addresses as they are added to and removed from the machine. */
final class AddressBinder {

    static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final int MAX_ADDRESSES = 256;
    /**
     * The address that Debian assigns to the machine's host name. No network interface lists this address, but it still
     * receives requests.
     */
    private static final byte[] DEBIAN_HOST_ADDRESS = {127, 0, 1, 1};

    private final String hostName;
    private final Socket socket;
    private int port;
    private Optional<InetAddress> resolvedHost = Optional.empty(); // cached after the first successful bind
    private Map<String, IOException> unbound = Map.of();

    private AddressBinder(String hostName, int port, Socket socket) {
        this.hostName = hostName;
        this.port = port;
        this.socket = socket;
    }

    /**
     * Binds a port. If the machine does not have the address yet, {@link #refresh} binds the port later.
     *
     * @throws IOException if the port is in use on one of the addresses, or this process lacks permission to use it;
     *     the port is then not bound on any address
     */
    static AddressBinder bind(String hostName, int port, Socket socket) throws IOException {
        var binder = new AddressBinder(hostName, port, socket);
        binder.refresh();
        for (Map.Entry<String, IOException> failure : binder.unbound.entrySet()) {
            if (isCausedByPort(failure)) {
                socket.listenAt(port, List.of());
                throw failure.getValue();
            }
        }
        if (port == 0) {
            binder.port = socket.getListenAddress().getPort();
        }
        return binder;
    }

    int port() {
        return port;
    }

    /** Updates the bindings to match the current addresses of this machine. */
    void refresh() {
        unbound = listen();
    }

    /** Returns a problem that describes the addresses that could not be bound, or empty if all are bound. */
    Optional<Problem> problem(String node) {
        String others = unbound.size() == 1 ? "" : " and " + (unbound.size() - 1) + " other addresses";
        return unbound.entrySet().stream()
                .findFirst()
                .map(first -> new Problem(
                        ProblemCode.INTERFACE_FAILED,
                        Severity.WARNING,
                        "snmp",
                        "the agent of " + node + " does not listen on " + first.getKey() + others + ", UDP port " + port
                                + ": " + first.getValue().getMessage(),
                        isCausedByPort(first)
                                ? "stop the process that uses the port, or set awa.snmp.port to a free one"
                                : "set awa.snmp.bind to an address of this machine, or assign this address to it; AWA"
                                        + " tries again every " + CHECK_INTERVAL.toSeconds() + " s"));
    }

    /**
     * Returns true if a bind failed because the port is in use. For ports from 1024 up, any {@link BindException}
     * counts, because the C library may translate the exception message. For lower ports, the message must be checked:
     * the bind can also fail for lack of privileges, and only the message distinguishes the two causes.
     */
    static boolean isTaken(IOException e, int port) {
        return e instanceof BindException
                && (port >= 1024 || String.valueOf(e.getMessage()).contains("in use"));
    }

    /**
     * Returns true if a bind failed because of the port rather than the address. To find out, this method binds a free
     * port on the same address, which succeeds only if this machine has the address.
     */
    private static boolean isCausedByPort(Map.Entry<String, IOException> failure) {
        try (var any = new DatagramSocket(0, InetAddress.getByName(failure.getKey()))) {
            return any.isBound() && failure.getValue() instanceof BindException;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Listens on all configured addresses that are available now, and returns the unavailable addresses with the cause
     * of each failure.
     */
    private Map<String, IOException> listen() {
        try {
            InetAddress host = resolvedHost.isPresent() ? resolvedHost.get() : InetAddress.getByName(hostName);
            if (host.isAnyLocalAddress()) {
                return listenEverywhere(host);
            }
            for (IOException failure : socket.listenAt(port, List.of(host)).values()) {
                return Map.of(hostName, failure);
            }
            resolvedHost = Optional.of(host);
            return Map.of();
        } catch (UnknownHostException e) {
            return Map.of(hostName, new IOException("the name cannot be resolved", e));
        } catch (IOException e) {
            return Map.of(hostName, e);
        }
    }

    /**
     * Listens on each address of the network interfaces. An additional wildcard channel serves all other addresses of
     * the machine, such as 127.0.0.5 or addresses that are routed to the machine.
     */
    private Map<String, IOException> listenEverywhere(InetAddress others) throws IOException {
        List<InetAddress> all = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .collect(Collectors.toCollection(ArrayList::new));
        all.add(Math.min(1, all.size()), InetAddress.getByAddress(DEBIAN_HOST_ADDRESS));
        List<InetAddress> most = new ArrayList<>(all.subList(0, Math.min(MAX_ADDRESSES, all.size())));
        most.add(others);
        Map<String, IOException> failures = socket.listenAt(port, most);
        // Ignore a failure of the wildcard channel. It means that another process uses the port, but on an address that
        // no network interface of this machine lists.
        failures.remove(others.getHostAddress());
        // Ignore failures that are not caused by the port. Either the address has just been removed, or the operating
        // system is still checking whether another machine uses the address.
        failures.entrySet().removeIf(failure -> !isCausedByPort(failure));
        if (all.size() > MAX_ADDRESSES) {
            failures.put(
                    all.get(MAX_ADDRESSES).getHostAddress(),
                    new IOException("it already listens on " + MAX_ADDRESSES + " other addresses"));
        }
        return failures;
    }
}
