package io.arewealive.junit;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.node.Node;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit 5 extension that runs a cluster of real nodes in the JVM of the test, on free loopback ports, and injects faults.
 *
 * <pre>
 * &#64;RegisterExtension
 * final AwaCluster cluster = AwaCluster.of(3)
 *         .onStart((name, awa) -&gt; awa.failover().leadership("import").whileLeader(importer::run));
 *
 * &#64;Test
 * void anotherNodeTakesOver() {
 *     String first = cluster.awaitLeader("import");
 *     cluster.kill(first);
 *     assertNotEquals(first, cluster.awaitLeader("import"));
 * }
 * </pre>
 *
 * <p>In an instance field, each test has a new cluster. In a static field, the tests of the class share one, including its faults. The
 * cluster has formed before the first {@code BeforeEach} or {@code BeforeAll} method runs. Afterwards the nodes are closed and their
 * temporary directory is deleted.
 *
 * <p>A method that injects or repairs a fault returns when all running nodes have noticed the change, and those that reach a majority of
 * the voters have a quorum. Each wait ends after a minute with an {@link IllegalStateException} that describes the state of the nodes. An
 * unknown name causes an {@link IllegalArgumentException}. Thread-safe once it is configured.
 */
public final class AwaCluster implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static final int MAX_NODES = 20;

    private final List<String> names;
    private final OffsetClock clock = new OffsetClock();
    private BiConsumer<String, AwaBuilder> customizer = (name, builder) -> {};
    private BiConsumer<String, Awa> application = (name, awa) -> {};
    private Optional<Instant> start = Optional.empty();
    private volatile @Nullable RunningCluster cluster;

    /** The id of the test or class that has started the cluster. */
    private String owner = "";

    private AwaCluster(List<String> names) {
        this.names = names;
    }

    /**
     * Describes a cluster whose nodes are named {@code node-1}, {@code node-2} and so on.
     *
     * @param nodes 1 to 20; it takes three nodes, or two and a tie-breaker, to survive the loss of any one
     */
    public static AwaCluster of(int nodes) {
        requireCount(nodes);
        return new AwaCluster(
                IntStream.rangeClosed(1, nodes).mapToObj(i -> "node-" + i).toList());
    }

    /** Describes a cluster with 1 to 20 nodes of these names. The first one bootstraps it. */
    public static AwaCluster of(String... names) {
        requireCount(names.length);
        List<String> all = Arrays.stream(names).map(Node::requireName).toList();
        if (Set.copyOf(all).size() < all.size()) {
            throw new IllegalArgumentException("the node names " + all + " contain a duplicate; use each name once");
        }
        return new AwaCluster(all);
    }

    /**
     * Adds a change of each node's builder, which applies at each start of the node. It must leave the name, the data directory, the clock
     * and the way in which the nodes find each other as they are.
     *
     * @param change receives the name of the node and its builder
     */
    public AwaCluster customize(BiConsumer<String, AwaBuilder> change) {
        requireNotStarted("customize");
        customizer = customizer.andThen(change);
        return this;
    }

    /**
     * Adds the application's start code. It runs for each node once the cluster has formed, and again after each {@link #restart}.
     *
     * @param action receives the name of the node and the node
     */
    public AwaCluster onStart(BiConsumer<String, Awa> action) {
        requireNotStarted("onStart");
        application = application.andThen(action);
        return this;
    }

    /** Sets the time that the {@link #clock} shows when the nodes start. Default: the time of the system. */
    public AwaCluster startingAt(Instant time) {
        requireNotStarted("startingAt");
        start = Optional.of(time);
        return this;
    }

    /** Returns the names of all nodes, running or not. */
    public List<String> names() {
        return names;
    }

    /**
     * Returns a running node. Do not close it; use {@link #stop}.
     *
     * @throws IllegalStateException if the node was killed or stopped
     */
    public Awa node(String name) {
        return cluster()
                .find(requireKnown(name))
                .orElseThrow(() -> new IllegalStateException(
                        name + " is not running, because it was killed or stopped; call restart first"));
    }

    /** Returns the running nodes, in the order of their names in {@link #names}. */
    public List<Awa> nodes() {
        return names.stream().flatMap(name -> cluster().find(name).stream()).toList();
    }

    /** Waits until a running node holds the leadership and all nodes with a quorum know that, and returns its name. */
    public String awaitLeader(String leadership) {
        return cluster().awaitLeader(leadership);
    }

    /**
     * Crashes a node. It announces nothing and releases nothing: its leaderships and locks end with their leases, and a run of a job in
     * progress has an unknown outcome. Its leader tasks and jobs are interrupted, because threads cannot be killed.
     */
    public void kill(String name) {
        cluster().kill(name, node(name));
    }

    /** Closes a node gracefully: it hands its leaderships over and leaves. */
    public void stop(String name) {
        cluster().stop(name, node(name));
    }

    /**
     * Starts a killed or stopped node again with its data, and returns the new {@code Awa}. A partition still applies to it.
     *
     * @throws IllegalStateException if the node is running
     */
    public Awa restart(String name) {
        if (cluster().find(requireKnown(name)).isPresent()) {
            throw new IllegalStateException(name + " is running and cannot be restarted; call kill or stop first");
        }
        Awa awa = cluster().restart(name);
        application.accept(name, awa);
        return awa;
    }

    /**
     * Separates these nodes from all others, in place of any earlier partition. Messages between the two sides are dropped silently, and
     * connections stay open. Databases and tie-breakers remain reachable.
     *
     * @param side at least one node, and not all
     */
    public void partition(String... side) {
        Set<String> separated =
                Set.copyOf(Arrays.stream(side).map(this::requireKnown).toList());
        if (separated.isEmpty() || separated.size() == names.size()) {
            throw new IllegalArgumentException("the partition " + Arrays.toString(side)
                    + " leaves one side empty; name some of the nodes " + names + ", but not all");
        }
        cluster().separate(separated);
    }

    /** Ends the partition, if there is one. */
    public void heal() {
        cluster().separate(Set.of());
    }

    /** Returns the wall clock of all nodes in UTC, for the application under test. It runs in real time between its jumps. */
    public Clock clock() {
        return clock.withZone(ZoneOffset.UTC);
    }

    /**
     * Lets the wall clock of all nodes jump ahead. Jobs that have become due start at once, and this method does not wait for them. As
     * after a downtime, one run makes up for all due times within the jump.
     *
     * <p>If there is a quorum, the locks and leaderships of killed nodes expire once the clock has passed the time of the kill plus their
     * full duration. All other leases, failure detection and timeouts continue in real time, so no running node loses anything.
     *
     * @throws IllegalArgumentException if the time is negative
     */
    public void advanceClock(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the clock cannot be advanced by " + time
                    + ", because it never goes back; pass an earlier time to startingAt");
        }
        cluster().advanceClock(time);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        open(context.getUniqueId());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        open(context.getUniqueId());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close(context.getUniqueId());
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close(context.getUniqueId());
    }

    /** Starts the cluster unless an enclosing class has. JUnit calls {@link #close} even if this fails. */
    synchronized void open(String scope) {
        if (cluster == null) {
            clock.set(start.orElseGet(Instant::now));
            var started = new RunningCluster(customizer, clock);
            owner = scope;
            cluster = started;
            started.form(names);
            names.forEach(name -> application.accept(name, node(name)));
        }
    }

    synchronized void close(String scope) {
        RunningCluster started = cluster;
        if (started != null && owner.equals(scope)) {
            try {
                started.close();
            } finally {
                cluster = null;
            }
        }
    }

    private RunningCluster cluster() {
        RunningCluster started = cluster;
        if (started == null) {
            throw new IllegalStateException("the cluster is not running; annotate its field with @RegisterExtension,"
                    + " and use it in a test or in a method that runs before or after it");
        }
        return started;
    }

    private String requireKnown(String name) {
        if (!names.contains(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("the cluster has no node " + name + "; use one of " + names);
        }
        return name;
    }

    private void requireNotStarted(String method) {
        if (cluster != null) {
            throw new IllegalStateException(
                    method + " has no effect on a running cluster; call it where the field is initialized");
        }
    }

    private static void requireCount(int nodes) {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException(
                    "a cluster of " + nodes + " nodes is not supported; use 1 to " + MAX_NODES);
        }
    }
}
