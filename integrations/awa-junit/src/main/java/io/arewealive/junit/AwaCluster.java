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
 * A JUnit 5 extension for testing failover. It runs a cluster of real nodes in the test's JVM, on free loopback ports, and injects faults
 * such as crashes and network partitions.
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
 * <p>With an instance field, each test gets a new cluster. With a static field, all tests in the class share one cluster, including any
 * injected faults. The cluster has formed before the first {@code BeforeEach} or {@code BeforeAll} method runs. Afterward, the nodes are
 * closed and their temporary directory is deleted.
 *
 * <p>A method that injects or repairs a fault blocks until the cluster has settled: all running nodes have noticed the change, and every
 * node that can reach a majority of the voters has a quorum. Each wait times out after a minute with an {@link IllegalStateException} that
 * describes the state of the nodes. An unknown node name causes an {@link IllegalArgumentException}.
 *
 * <p>This class is thread-safe once it is configured.
 */
public final class AwaCluster implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    private static final int MAX_NODES = 20;

    private final List<String> names;
    private final OffsetClock clock = new OffsetClock();
    private BiConsumer<String, AwaBuilder> customizer = (name, builder) -> {};
    private BiConsumer<String, Awa> application = (name, awa) -> {};
    private Optional<Instant> start = Optional.empty();
    private volatile @Nullable RunningCluster cluster;

    /** The unique id of the test or test class that started the cluster. */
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
     * Adds a customizer for each node's builder, which is applied every time the node starts. The customizer must not
     * change the node name, the data directory, the clock or the way the nodes discover each other.
     *
     * @param change receives the name of the node and its builder
     */
    public AwaCluster customize(BiConsumer<String, AwaBuilder> change) {
        requireNotStarted("customize");
        customizer = customizer.andThen(change);
        return this;
    }

    /**
     * Adds the application's startup code. The code runs for each node once the cluster has formed, and again after
     * each {@link #restart}.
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
     * Crashes a node. The node announces nothing and releases nothing, so its leaderships and locks remain until their
     * leases expire, and a job run in progress has an unknown outcome. Its leader tasks and jobs are interrupted,
     * because threads cannot be killed.
     */
    public void kill(String name) {
        cluster().kill(name, node(name));
    }

    /** Closes a node gracefully: it hands its leaderships over and leaves. */
    public void stop(String name) {
        cluster().stop(name, node(name));
    }

    /**
     * Starts a killed or stopped node again with its data, and returns the new {@code Awa}. A partition still applies
     * to it.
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
     * Creates a network partition between these nodes and all other nodes, replacing any earlier partition. Messages
     * between the two sides are dropped silently, and connections stay open. Databases and tie-breakers remain
     * reachable.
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

    /** Heals the network partition, if there is one. */
    public void heal() {
        cluster().separate(Set.of());
    }

    /**
     * Returns the wall clock of all nodes in UTC, for the application under test. It runs in real time between its
     * jumps.
     */
    public Clock clock() {
        return clock.withZone(ZoneOffset.UTC);
    }

    /**
     * Advances the wall clock of all nodes. Jobs that become due start at once, but this method does not wait for them.
     * If the jump skips several scheduled runs of a job, the job runs only once, as it does after downtime.
     *
     * <p>If there is a quorum, advancing the clock also expires the locks and leaderships of a killed node. Each one
     * expires once the clock has passed the time of the kill plus its full lease duration. All other leases, failure
     * detection and timeouts continue in real time, so running nodes lose no locks or leaderships.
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

    /**
     * Starts the cluster, unless an enclosing test class has already started it. JUnit calls {@link #close} even if
     * this method fails.
     */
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
