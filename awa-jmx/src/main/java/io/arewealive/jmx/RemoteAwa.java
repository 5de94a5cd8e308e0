package io.arewealive.jmx;

import io.arewealive.Cluster;
import io.arewealive.check.Checks;
import io.arewealive.config.Settings;
import io.arewealive.event.AwaListener;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import io.arewealive.exec.Exec;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.Packages;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.ClusterStatusReader;
import io.arewealive.jmx.shape.ClusterStatusShape;
import io.arewealive.kv.KeyValue;
import io.arewealive.log.Log;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.management.openmbean.CompositeData;
import javax.management.remote.JMXServiceURL;

/**
 * A JMX client that accesses a cluster through a node in another JVM.
 *
 * <pre>{@code
 * try (var remote = RemoteAwa.connect("127.0.0.1:7891", "operator", password, Duration.ofSeconds(5))) {
 *     remote.status().nodes().forEach(node -> System.out.println(node.name() + " " + node.state().title()));
 * }
 * }</pre>
 *
 * <p>Calls never hang, even if the server does. A call waits at most for the timeout given to {@link #connect}, plus the time that the
 * operation itself may take. After that, the call throws a {@link RemoteAwaException}, or returns {@code Outcome.Unknown} if it is a write.
 *
 * <p>The client reconnects automatically after a broken connection: during the same call if its timeout has not expired, and otherwise on
 * the next call.
 *
 * <p>This class is thread-safe.
 */
public final class RemoteAwa implements Server {

    /** The additional timeout for JSON commands, some of which query all hosts or wait for a write to complete. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);

    private final Link link;
    private final RemotePollers pollers;
    private final String author;

    private RemoteAwa(Link link, RemotePollers pollers, String author) {
        this.link = link;
        this.pollers = pollers;
        this.author = author;
    }

    /**
     * Connects to a JVM that runs one node.
     *
     * @param url {@code service:jmx:…}, or {@code host:port} for a connector behind an RMI registry
     * @param user the user name; empty for a connector without authentication
     * @param password the password of the user
     * @param timeout the timeout for connecting and for each response; 1 ms to 1 min
     * @throws RemoteAwaException if the server cannot be reached, runs no node, or denies access
     * @throws IllegalArgumentException if the address is invalid
     */
    public static RemoteAwa connect(String url, String user, String password, Duration timeout) {
        var server = new RemoteServer(url, user, password);
        return connect(List.of(() -> server), timeout);
    }

    /** Like {@link #connect(String, String, String, Duration)}, but takes a {@link JMXServiceURL}. */
    public static RemoteAwa connect(JMXServiceURL url, String user, String password, Duration timeout) {
        return connect(url.toString(), user, password, timeout);
    }

    /**
     * Connects to one of several nodes of a cluster.
     *
     * <p>The connection is used until it breaks. Then the client connects to the next server that is reachable, and
     * repeats the call as long as its timeout has not expired. Writes keep their command id, so that they are applied
     * at most once.
     *
     * @param servers the servers in the order in which they are tried; each is requested again before every connection,
     *     because an address or password may have changed
     * @param timeout the timeout for connecting to each server and for each response; 1 ms to 1 min
     * @throws RemoteAwaException if none of the servers can be reached
     */
    public static RemoteAwa connect(List<? extends Supplier<RemoteServer>> servers, Duration timeout) {
        return new RemoteAwa(Link.open(servers, BeanSearch.ONLY_NODE, timeout), new RemotePollers(), "");
    }

    /**
     * Connects to a specific node in a JVM that may run several nodes.
     *
     * @param server requested again before every connection, because the address or password may have changed
     * @param node the id of the node; also requested again, because a node that restarts with an empty disk has a
     *     new id
     * @param timeout the timeout for connecting and for each response; 1 ms to 1 min
     * @throws RemoteAwaException if the server cannot be reached, does not run that node, or denies access
     */
    public static RemoteAwa connectToNode(Supplier<RemoteServer> server, Supplier<NodeId> node, Duration timeout) {
        return new RemoteAwa(Link.open(List.of(server), BeanSearch.of(node), timeout), new RemotePollers(), "");
    }

    @Override
    public ClusterStatus status() {
        List<String> names = ClusterStatusShape.SHAPE.fields().stream()
                .map(Field::attributeName)
                .toList();
        return ClusterStatusReader.read(Row.ofAttributes(link.attributes("Cluster", names)));
    }

    @Override
    public ClusterStatus refreshStatus(Duration timeout) {
        var answer = link.invoke("Cluster", "askStatus", timeout, timeout.toMillis());
        return ClusterStatusReader.read(Row.of((CompositeData) answer));
    }

    @Override
    public NodeTable nodes() {
        return new RemoteNodeTable(link, author);
    }

    /**
     * The key-value store, accessed through the server.
     *
     * <p>At most 16 watches and event followers can be open at the same time. Each watch has its own connection and a
     * daemon thread {@code awa-kv-watch-N}. After a lost connection, a watch resumes from the revision that it had
     * reached. All watches stop when this client is closed.
     */
    @Override
    public KeyValue keyValue() {
        return new RemoteKeyValue(link, pollers, author);
    }

    @Override
    public Log log() {
        return new RemoteLog(link, author);
    }

    @Override
    public Events events() {
        return new RemoteEvents(link);
    }

    /**
     * Subscribes to an event stream. Each event is delivered once, in order, on a daemon thread {@code awa-events-N}
     * with its own connection.
     *
     * <p>After a lost connection, the follower continues with the next event. If several servers are configured, it can
     * continue on another server, because cluster events have the same numbers on all nodes. Events that are no longer
     * stored are reported as one {@code RESYNC}, as in {@link Events#since}.
     *
     * <p>At most 16 followers and key watches can be open at the same time. The follower stops when this object is
     * closed.
     *
     * @param stream the events of the cluster, or the local events of a single server
     * @param after delivery begins with the first event after this number; pass {@code events().last(stream)} to
     *     receive only new events
     * @param listener may block; events that are not yet delivered remain on the server
     * @throws IllegalArgumentException for local events if several servers are configured
     */
    public EventFollower follow(EventStream stream, long after, AwaListener listener) {
        return pollers.follow(link, stream, after, listener);
    }

    @Override
    public Maintenance maintenance() {
        return new RemoteMaintenance(link, author);
    }

    @Override
    public Packages packages() {
        return new RemotePackages(link, author);
    }

    @Override
    public Jobs jobs() {
        return new RemoteJobs(link, author);
    }

    @Override
    public Settings settings() {
        return new RemoteSettings(link, author);
    }

    @Override
    public Exec exec() {
        return new RemoteExec(link);
    }

    @Override
    public Checks checks() {
        return new RemoteChecks(link, author);
    }

    @Override
    public String command(String json) {
        return (String) link.invoke(
                "Heartbeat", "command", COMMAND_TIMEOUT, json, UUID.randomUUID().toString(), author);
    }

    /**
     * Returns a view of the same connection whose writes are attributed to the given author. Closing either this client
     * or the view closes both.
     */
    @Override
    public RemoteAwa by(String whom) {
        return new RemoteAwa(link, pollers, Cluster.requireAuthor(whom));
    }

    @Override
    public String threads() {
        return link.threads();
    }

    @Override
    public void close() {
        pollers.close();
        link.close();
    }
}
