package io.arewealive.snmp.agent;

import io.arewealive.StartException;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.Table;
import io.arewealive.snmp.mib.View;
import io.arewealive.snmp.tree.Scalars;
import io.arewealive.snmp.tree.TableBranch;
import io.arewealive.snmp.tree.Tree;
import io.arewealive.status.Problem;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snmp4j.security.UsmTimeEntry;

/** An SNMP agent, which consists of a socket, an SNMP engine, and one context for each cluster that it exposes. */
public final class Agent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
    private static final long NANOS_IN_HUNDREDTH = 10_000_000;

    private final Contexts contexts = new Contexts();
    private final EngineIdentity identity;
    private final Engine engine;
    private final Socket socket;
    private final AgentPorts ports;
    private final long started = System.nanoTime();

    private Agent(EngineIdentity identity, Engine engine, Socket socket, AgentPorts ports) {
        this.identity = identity;
        this.engine = engine;
        this.socket = socket;
        this.ports = ports;
    }

    /**
     * The node that an agent belongs to.
     *
     * @param node the node name
     * @param threads creates the thread that answers requests
     * @param problemListener receives the complete list of address and port problems whenever the list changes
     * @param embedded the embedded node; empty if the node runs in the launcher
     */
    public record Host(
            String node,
            ThreadFactory threads,
            Consumer<List<Problem>> problemListener,
            Optional<EmbeddedNode> embedded) {}

    /**
     * A node that is embedded in an application. If the port is in use, the agent of such a node waits for it instead
     * of failing.
     *
     * @param views supplies the node's view of the cluster
     * @param clock measures how long the agent has waited for the port
     */
    public record EmbeddedNode(Supplier<View> views, InstantSource clock) {}

    /**
     * Opens an agent that does not expose any cluster yet.
     *
     * @throws StartException if the node runs in the launcher, and the port is in use or this process lacks permission
     *     to use it
     */
    public static Agent open(ListenAddress place, Principals access, EngineIdentity identity, Host host) {
        var engine = Engine.of(identity, access.users(), access.community().isPresent());
        // Disable engine discovery. Otherwise, anyone who knows a user name could make the agent compute and store keys
        // for made-up engine ids.
        engine.usm().setEngineDiscoveryEnabled(false);
        engine.usm()
                .getTimeTable()
                .addEntry(new UsmTimeEntry(identity.id(), identity.boots(), 0)); // register the local engine
        Socket socket = createSocket(host);
        var agent = new Agent(identity, engine, socket, new AgentPorts(place, socket, host));
        try {
            agent.start(access);
            return agent;
        } catch (RuntimeException | Error e) {
            agent.close();
            throw e;
        }
    }

    private static Socket createSocket(Host host) {
        try {
            return new Socket(0, host.threads());
        } catch (IOException e) {
            throw new StartException(
                    StartException.Reason.INCOMPLETE, "the SNMP agent cannot open a socket: " + e.getMessage(), e);
        }
    }

    private void start(Principals access) {
        engine.dispatcher().addTransportMapping(socket);
        engine.dispatcher().addCommandResponder(new Responder(contexts, access.community(), engine.counters()));
        socket.addTransportListener(engine.dispatcher());
        ports.start();
        socket.listen();
    }

    /** Exposes a cluster in an SNMP context that is named after the cluster. */
    public void add(String cluster, AwaMib mib, Supplier<View> views) {
        contexts.add(cluster, new Context(tree(mib), views));
    }

    /**
     * Removes a cluster.
     *
     * @return true if the agent still exposes other clusters
     */
    public boolean remove(String cluster) {
        contexts.remove(cluster);
        return !contexts.isEmpty();
    }

    /** Returns the port on which the agent listens. */
    public int port() {
        return socket.getListenAddress().getPort();
    }

    Engine engine() {
        return engine;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.warn("snmp: closing the socket failed: {}", e.toString());
        }
        ports.close();
        socket.removeTransportListener(engine.dispatcher());
        engine.dispatcher().removeTransportMapping(socket);
    }

    private Tree tree(AwaMib mib) {
        List<Scalars<?>> scalars =
                new ArrayList<>(new StandardObjects(identity, engine, this::upHundredths).of(mib.serverOid()));
        scalars.add(new Scalars<>(mib.clusterOid(), mib.cluster(), Function.identity()));
        List<TableBranch<?>> tables = new ArrayList<>();
        mib.tables().forEach(table -> tables.add(columns(mib, table)));
        return Tree.of(scalars, tables);
    }

    private static <R> TableBranch<R> columns(AwaMib mib, Table<R> table) {
        return new TableBranch<>(mib.entryOid(table), table);
    }

    private long upHundredths() {
        return (System.nanoTime() - started) / NANOS_IN_HUNDREDTH % 0x1_0000_0000L;
    }
}
