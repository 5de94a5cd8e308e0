package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.core.network.Cuts;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Complete nodes in this JVM, each with its own files, connected by loopback TCP or by JGroups' in-memory transport. Tests can cut the
 * connections between them.
 */
final class TestCluster implements AutoCloseable {

    private static final Duration LONGEST_WRITE = Duration.ofSeconds(10);

    final Map<String, Awa> nodes = new LinkedHashMap<>();
    final Cuts cuts = new Cuts();
    private final Path directory;
    private final String cluster;
    private final ChannelOptions.Transport transport;
    private final Map<String, String> settings = new TreeMap<>();
    private UnaryOperator<Disk> disks = UnaryOperator.identity();
    private Optional<InstantSource> clock = Optional.empty();

    TestCluster(Path directory, ChannelOptions.Transport transport) {
        this.directory = directory;
        this.transport = transport;
        this.cluster = "test-" + directory.getFileName();
    }

    /** Changes the disks of nodes that start from now on. */
    TestCluster onDisks(UnaryOperator<Disk> changed) {
        disks = changed;
        return this;
    }

    /** Sets the wall clock of nodes that start from now on. */
    TestCluster withClock(InstantSource other) {
        clock = Optional.of(other);
        return this;
    }

    TestCluster with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Raises the time until a node is suspected, so that a busy machine does not disturb tests which show that no node is suspected. */
    TestCluster withLongTimeout() {
        return with("awa.liveness.suspect", "5s");
    }

    /** Raises the lease, so that a busy machine does not move work in tests that are not about its expiry. */
    TestCluster withLongLease() {
        return withLongTimeout().with("awa.lease", "10s");
    }

    /** Gives an SQL database to the nodes that start from now on. Opening it costs more than the rest of a node. */
    TestCluster withDatabases() {
        return with("awa.store", "file");
    }

    Path directoryOf(String name) {
        return directory.resolve(name);
    }

    /** Starts a node in its own directory, with the data that it contains. */
    Awa start(String name, int port, boolean first, int joinPort) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent("awa.bind", "127.0.0.1");
        all.putIfAbsent("awa.store", "none");
        all.put("awa.cluster", cluster);
        all.put("awa.node.name", name);
        all.put("awa.node.port", Integer.toString(port));
        all.put("awa.node.lifetime", "permanent");
        all.put("awa.data", directoryOf(name).toString());
        if (first) {
            all.put("awa.first", "true");
        } else {
            all.put("awa.join", "127.0.0.1:" + joinPort);
        }
        var plan = new TestPlan(all, clock);
        var sources = new Sources(Map.of(), Map.of(), directory, directory.resolve("none"), () -> "localhost");
        Awa awa = new NodeAssembly(
                        plan, ConfigLoader.load(plan, sources), options -> options.over(transport), cuts::add, disks)
                .start();
        nodes.put(name, awa);
        return awa;
    }

    /** Starts the first node and lets the others join, on consecutive ports. Waits until all are members. */
    TestCluster startAll(int firstPort, String... names) {
        for (int i = 0; i < names.length; i++) {
            start(names[i], firstPort + i, i == 0, firstPort);
            if (i == 0) {
                awaiting().until(() -> node(names[0]).awaitJoined(Duration.ofMillis(100)));
            }
        }
        awaitConverged(names);
        return this;
    }

    Awa node(String name) {
        return Optional.ofNullable(nodes.get(name)).orElseThrow();
    }

    /** Waits until these nodes are members and have the same node table. */
    void awaitConverged(String... names) {
        awaiting().until(() -> {
            String expected = state(names[0]);
            for (String name : names) {
                if (!node(name).awaitJoined(Duration.ofMillis(1))
                        || !state(name).equals(expected)) {
                    return false;
                }
            }
            return true;
        });
    }

    private String state(String name) {
        var table = node(name).nodes();
        return table.version() + " " + table.hash() + " " + table.list();
    }

    NodeStatus seen(String viewer, String name) {
        return node(viewer).status().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    boolean sees(String viewer, String name, NodeState state) {
        return node(viewer).status().nodes().stream()
                .anyMatch(node -> node.name().equals(name) && node.state() == state);
    }

    static ConditionFactory awaiting() {
        return Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10));
    }

    /**
     * Closes all nodes and waits until they have written everything: on a busy machine, a database may close after its node, and the test
     * deletes the directory. The wait is short, because a test may have left a disk blocked.
     */
    @Override
    public void close() {
        nodes.values().forEach(Awa::close);
        try {
            awaiting().atMost(LONGEST_WRITE).until(() -> nodes.keySet().stream().noneMatch(this::isLocked));
        } catch (ConditionTimeoutException e) {
            // The disk is still blocked.
        }
    }

    private boolean isLocked(String node) {
        Path lock = directoryOf(node).resolve("lock.jvm");
        if (Files.notExists(lock)) {
            return false;
        }
        try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            return channel.tryLock() == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record TestPlan(Map<String, String> settings, Optional<InstantSource> clock) implements AwaProvider.Plan {

        @Override
        public <T> Optional<T> resource(Class<T> type) {
            return clock.filter(type::isInstance).map(type::cast);
        }

        @Override
        public boolean standalone() {
            return false;
        }

        @Override
        public boolean failFast() {
            return true;
        }

        @Override
        public Map<String, String> origins() {
            return Map.of();
        }
    }
}
