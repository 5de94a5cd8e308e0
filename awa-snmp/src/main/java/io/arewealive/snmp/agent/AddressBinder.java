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
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an agent listening on its configured addresses while these appear and disappear, and reports on which it does not listen. */
final class AddressBinder {

    private static final Logger LOG = LoggerFactory.getLogger(AddressBinder.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_ADDRESSES = 256;
    /** The address that Debian assigns to its own host name. No interface has it, but requests arrive there nevertheless. */
    private static final byte[] DEBIAN_HOST_ADDRESS = {127, 0, 1, 1};

    private final ListenAddress address;
    private final Socket socket;
    private final String node;
    private final Consumer<List<Problem>> problemListener;
    private Optional<InetAddress> resolvedHost =
            Optional.empty(); // the address of the host, once the agent has listened on it
    private Optional<List<Problem>> reported = Optional.empty();

    AddressBinder(ListenAddress address, Socket socket, String node, Consumer<List<Problem>> tell) {
        this.address = address;
        this.socket = socket;
        this.node = node;
        this.problemListener = tell;
    }

    /**
     * Binds the addresses for the first time. After that, the socket's thread repeats this periodically.
     *
     * @throws IOException if the port is in use on one of the addresses, or this process may not use it
     */
    void start() throws IOException {
        Map<String, IOException> failures = listen();
        for (Map.Entry<String, IOException> failure : failures.entrySet()) {
            if (isCausedByPort(failure)) {
                throw failure.getValue();
            }
        }
        report(failures);
        socket.setPeriodicTask(CHECK_INTERVAL, () -> report(listen()));
    }

    /** Only the text, which the C library may translate, tells a privileged port from one that is in use. */
    static boolean isTaken(IOException e, int port) {
        return e instanceof BindException
                && (port >= 1024 || String.valueOf(e.getMessage()).contains("in use"));
    }

    /** Returns whether this machine has the address, so that the port is the cause of a failure. */
    private static boolean isCausedByPort(Map.Entry<String, IOException> failure) {
        try (var any = new DatagramSocket(0, InetAddress.getByName(failure.getKey()))) {
            return any.isBound() && failure.getValue() instanceof BindException;
        } catch (IOException e) {
            return false;
        }
    }

    /** Listens on all addresses that are available now, and returns the others with the reason. */
    private Map<String, IOException> listen() {
        try {
            InetAddress host = resolvedHost.isPresent() ? resolvedHost.get() : InetAddress.getByName(address.host());
            if (host.isAnyLocalAddress()) {
                return listenEverywhere(host);
            }
            for (IOException failure : socket.listenAt(List.of(host)).values()) {
                return Map.of(address.host(), failure);
            }
            resolvedHost = Optional.of(host);
            return Map.of();
        } catch (UnknownHostException e) {
            return Map.of(address.host(), new IOException("the name cannot be resolved", e));
        } catch (IOException e) {
            return Map.of(address.host(), e);
        }
    }

    /**
     * Listens on each address of the interfaces, and with one more channel on all other addresses of the machine, such as 127.0.0.5 or
     * addresses that are routed to it.
     */
    private Map<String, IOException> listenEverywhere(InetAddress others) throws IOException {
        List<InetAddress> all = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .collect(Collectors.toCollection(ArrayList::new));
        all.add(Math.min(1, all.size()), InetAddress.getByAddress(DEBIAN_HOST_ADDRESS));
        List<InetAddress> most = new ArrayList<>(all.subList(0, Math.min(MAX_ADDRESSES, all.size())));
        most.add(others);
        Map<String, IOException> failures = socket.listenAt(most);
        failures.remove(
                others.getHostAddress()); // another process uses the port on an address that no interface of this
        // machine has
        // Other failures are ignored: the address has just been removed, or the system still checks whether another
        // machine uses it.
        failures.entrySet().removeIf(failure -> !isCausedByPort(failure));
        if (all.size() > MAX_ADDRESSES) {
            failures.put(
                    all.get(MAX_ADDRESSES).getHostAddress(),
                    new IOException("it already listens on " + MAX_ADDRESSES + " other addresses"));
        }
        return failures;
    }

    private void report(Map<String, IOException> failures) {
        List<Problem> problems = new ArrayList<>();
        int port = socket.getListenAddress().getPort();
        if (address.port().isEmpty() && port != ListenAddress.FIRST_PORT) {
            problems.add(new Problem(
                    ProblemCode.SNMP_PORT_CHANGED,
                    Severity.INFO,
                    "snmp",
                    "the agent of " + node + " listens on UDP port " + port + ", because " + ListenAddress.FIRST_PORT
                            + " is in use",
                    "use that port, or set awa.snmp.port to a fixed one"));
        }
        failures.entrySet().stream().findFirst().ifPresent(first -> {
            String others = failures.size() == 1 ? "" : " and " + (failures.size() - 1) + " other addresses";
            problems.add(new Problem(
                    ProblemCode.INTERFACE_FAILED,
                    Severity.WARNING,
                    "snmp",
                    "the agent of " + node + " does not listen on " + first.getKey() + others + ", UDP port " + port
                            + ": " + first.getValue().getMessage(),
                    isCausedByPort(first)
                            ? "end the process that uses the port, or set awa.snmp.port to a free one"
                            : "set awa.snmp.bind to an address of this machine, or assign this address to it; AWA tries"
                                    + " again every "
                                    + CHECK_INTERVAL.toSeconds() + " s"));
        });
        if (reported.isPresent() && reported.get().equals(problems)) {
            return;
        }
        reported = Optional.of(problems);
        problemListener.accept(problems);
        if (failures.isEmpty()) {
            LOG.info("node={} SNMP agent listens on {}, UDP port {}", node, address.host(), port);
        } else {
            Problem last = problems.get(problems.size() - 1);
            LOG.warn("snmp: {}; {}", last.message(), last.remedy());
        }
    }
}
