package io.arewealive.snmp.agent;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.internal.InterfaceWait;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the ports of an agent, and reports problems with them. The agent of an embedded node waits for a port that is
 * in use, and can still send notifications while it waits. After {@link #start}, only the socket thread uses this
 * object.
 */
final class AgentPorts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentPorts.class);

    private final ListenAddress address;
    private final Socket socket;
    private final Agent.Host host;
    private final List<AddressBinder> binders = new ArrayList<>();
    private volatile Optional<DefaultPortHolder> holder =
            Optional.empty(); // present while another process has the default port
    private Optional<InterfaceWait> wait = Optional.empty();
    private Optional<Problem> unbound = Optional.empty(); // present if no port could be bound
    private Optional<List<Problem>> reported = Optional.empty();
    private long refreshedNanos = System.nanoTime();

    AgentPorts(ListenAddress address, Socket socket, Agent.Host host) {
        this.address = address;
        this.socket = socket;
        this.host = host;
    }

    /**
     * Binds a port, and schedules its periodic maintenance on the socket thread.
     *
     * @throws StartException if the node runs in the launcher, and the port is in use or this process lacks permission
     *     to use it
     */
    void start() {
        bindOrWait();
        report();
        socket.setPeriodicTask(this::interval, this::maintain);
        host.embedded().ifPresent(node -> socket.setInterceptor(message -> answer(message, node)));
    }

    private Optional<byte[]> answer(byte[] message, Agent.EmbeddedNode node) {
        return DefaultPortHolder.isQuestion(message) && address.port().isEmpty() && hasDefaultPort()
                ? Optional.of(
                        DefaultPortHolder.answer(node.views().get().status().viewerId()))
                : Optional.empty();
    }

    private boolean hasDefaultPort() {
        return binders.stream().anyMatch(binder -> binder.port() == ListenAddress.DEFAULT_PORT);
    }

    private Duration interval() {
        return binders.isEmpty() || holder.isPresent() ? InterfaceWait.RETRY_INTERVAL : AddressBinder.CHECK_INTERVAL;
    }

    private void maintain() {
        if (binders.isEmpty()) {
            bindOrWait();
        } else if (holder.isPresent() && holder.get().hasLeft()) {
            takeOverDefaultPort();
        }
        if (holder.isEmpty() || System.nanoTime() - refreshedNanos >= AddressBinder.CHECK_INTERVAL.toNanos()) {
            refreshedNanos = System.nanoTime();
            binders.forEach(AddressBinder::refresh);
        }
        report();
    }

    private void bindOrWait() {
        try {
            binders.add(bindFirstFree());
            unbound = Optional.empty();
        } catch (StartException e) {
            unbound = Optional.of(problemOf(e, host.embedded().orElseThrow(() -> e)));
            return;
        }
        if (address.port().isEmpty() && !hasDefaultPort()) {
            holder = host.embedded().flatMap(node -> DefaultPortHolder.ask(address.host(), node.views()));
        }
    }

    private AddressBinder bindFirstFree() {
        for (int port : address.candidates()) {
            try {
                return AddressBinder.bind(address.host(), port, socket);
            } catch (IOException e) {
                if (!AddressBinder.isTaken(e, port)) {
                    throw new StartException(
                            Reason.INCOMPLETE,
                            "the SNMP agent cannot listen on " + address.host() + ", port " + port + ": "
                                    + e.getMessage()
                                    + "; set awa.snmp.port to 1024 or more, or permit the process to use this port",
                            e);
                }
            }
        }
        throw new StartException(Reason.PORT_IN_USE, address.describeInUse());
    }

    private Problem problemOf(StartException failure, Agent.EmbeddedNode node) {
        String message = String.valueOf(failure.getMessage());
        if (failure.reason() != Reason.PORT_IN_USE) {
            return new Problem(
                    ProblemCode.INTERFACE_FAILED,
                    Severity.WARNING,
                    "snmp",
                    message,
                    "correct this, and restart " + host.node());
        }
        wait = wait.or(() -> Optional.of(new InterfaceWait("snmp", node.clock().instant())));
        return wait.orElseThrow().problem(host.node(), message, node.clock().instant());
    }

    /**
     * Tries to bind the default port too. The fallback port stays bound, because a monitoring system may have been
     * configured to use it.
     */
    private void takeOverDefaultPort() {
        try {
            binders.add(AddressBinder.bind(address.host(), ListenAddress.DEFAULT_PORT, socket));
            close();
        } catch (IOException e) {
            // The port is still in use, so retry on the next maintenance run. This failure is expected: the instance
            // that held the port leaves the cluster first, and releases the port only afterward.
        }
    }

    private void report() {
        List<Problem> problems = new ArrayList<>();
        if (address.port().isEmpty() && !binders.isEmpty() && !hasDefaultPort()) {
            problems.add(new Problem(
                    ProblemCode.SNMP_PORT_CHANGED,
                    Severity.INFO,
                    "snmp",
                    "the agent of " + host.node() + " listens on UDP port " + ports() + ", because "
                            + ListenAddress.DEFAULT_PORT + " is in use",
                    "use that port, or set awa.snmp.port to a fixed one"));
        }
        Optional<Problem> failure = unbound.or(() -> binders.stream()
                .flatMap(binder -> binder.problem(host.node()).stream())
                .findFirst());
        failure.ifPresent(problems::add);
        if (!reported.equals(Optional.of(problems))) {
            reported = Optional.of(problems);
            host.problemListener().accept(problems);
            log(failure);
        }
    }

    private void log(Optional<Problem> failure) {
        if (failure.isEmpty()) {
            LOG.info("node={} SNMP agent listens on {}, UDP port {}", host.node(), address.host(), ports());
        } else if (failure.get().severity() == Severity.INFO) {
            LOG.info("snmp: {}", failure.get().message());
        } else {
            LOG.warn("snmp: {}; {}", failure.get().message(), failure.get().remedy());
        }
    }

    private String ports() {
        return binders.stream().map(binder -> Integer.toString(binder.port())).collect(Collectors.joining(" and "));
    }

    /** Stops watching the default port. The bound ports are closed with the socket. */
    @Override
    public void close() {
        holder.ifPresent(DefaultPortHolder::close);
        holder = Optional.empty();
    }
}
