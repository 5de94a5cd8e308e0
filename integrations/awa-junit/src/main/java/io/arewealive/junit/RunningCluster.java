package io.arewealive.junit;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.node.TestHooks;
import io.arewealive.node.Lifetime;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;

/**
 * Manages the nodes of an {@link AwaCluster} from their startup until the test finishes. Thread-safe; faults are
 * injected one at a time.
 */
final class RunningCluster {

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(5);

    private final BiConsumer<String, AwaBuilder> customizer;
    private final OffsetClock clock;
    private final TemporaryDirectory directory = TemporaryDirectory.create();
    private final Network network = new Network();
    private final Map<String, Awa> running = new ConcurrentSkipListMap<>();
    private final Map<String, TestHooks> hooks = new HashMap<>();
    private final List<TestHooks> hooksOfAllStarts = new ArrayList<>();
    private final ClusterView view = new ClusterView(running, network);
    private final AbandonedLeases abandonedLeases = new AbandonedLeases();

    RunningCluster(BiConsumer<String, AwaBuilder> customizer, OffsetClock clock) {
        this.customizer = customizer;
        this.clock = clock;
    }

    /**
     * Starts the nodes, and waits until the cluster has formed. The caller must close this object even if this method
     * fails.
     */
    synchronized void form(List<String> names) {
        String first = names.get(0);
        start(first, builder(first).first());
        Polling.untilTrue(first + " to bootstrap the cluster", view::isFormed, view::describe);
        String[] seeds = addresses();
        names.stream().skip(1).forEach(name -> start(name, builder(name).join(seeds)));
        Polling.untilTrue("the cluster to form", view::isFormed, view::describe);
    }

    Optional<Awa> find(String name) {
        return Optional.ofNullable(running.get(name));
    }

    String awaitLeader(String leadership) {
        return Polling.until(
                "a leader of " + leadership + ", which needs a running candidate with a quorum",
                () -> view.leader(leadership),
                view::describe);
    }

    synchronized void kill(String name, Awa awa) {
        running.remove(name);
        Optional.ofNullable(hooks.remove(name)).ifPresent(TestHooks::crash);
        abandonedLeases.add(name, awa, clock.instant());
        awa.close();
        awaitSettled("the crash of " + name);
    }

    synchronized void stop(String name, Awa awa) {
        running.remove(name);
        hooks.remove(name);
        awa.close();
        awaitSettled("the stop of " + name);
    }

    /** Restarts a node, which reads its cluster and its previous port from its data directory. */
    synchronized Awa restart(String name) {
        String[] seeds = addresses();
        Awa awa = start(name, seeds.length == 0 ? builder(name) : builder(name).join(seeds));
        awaitSettled("the restart of " + name);
        return awa;
    }

    synchronized void separate(Set<String> side) {
        network.separate(side);
        awaitSettled(side.isEmpty() ? "the end of the partition" : "the partition");
    }

    synchronized void advanceClock(Duration time) {
        // Evaluate the schedules before the clock jumps, so that a newly registered job is scheduled from the old time.
        evaluateSchedules();
        clock.advance(time);
        // Ping again, because a ping that was in flight during the jump has measured a false clock offset.
        running.values().forEach(awa -> awa.refreshStatus(PING_TIMEOUT));
        Instant now = clock.instant();
        Polling.untilTrue(
                "the leases of killed nodes to end",
                () -> abandonedLeases.expire(now, running.values()),
                view::describe);
        evaluateSchedules();
    }

    /**
     * Shuts all nodes down, and deletes their data. The nodes are crashed, because in a graceful shutdown the last
     * nodes would wait for a quorum to release their leaderships.
     */
    synchronized void close() {
        boolean wasInterrupted = Thread.interrupted(); // JUnit's @Timeout may have interrupted this thread
        try {
            network.separate(Set.of());
            hooks.values().forEach(TestHooks::crash);
            running.values().forEach(Awa::close);
            running.clear();
            Polling.untilTrue(
                    "the threads of the nodes to end",
                    () -> liveThreads().isEmpty(),
                    () -> ": " + liveThreads() + "; leader tasks and jobs must end when they are interrupted");
        } finally {
            directory.delete();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private List<String> liveThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> hooksOfAllStarts.stream().anyMatch(node -> node.owns(thread)))
                .map(Thread::getName)
                .toList();
    }

    private AwaBuilder builder(String name) {
        return Awa.builder()
                .cluster(directory.path().getFileName().toString())
                .name(name)
                .set("awa.bind", LOOPBACK)
                .port(0)
                .data(directory.path().resolve(name))
                .lifetime(Lifetime.PERMANENT) // keep killed nodes in the table, however far the clock advances
                .set("awa.store", "none")
                // Disable the crash notifier. It reports only the exit of the whole JVM, not the crash of one node.
                .set("awa.guard", "false")
                .resource(InstantSource.class, clock);
    }

    private Awa start(String name, AwaBuilder builder) {
        var nodeHooks = new TestHooks(sender -> network.delivers(sender, name));
        hooksOfAllStarts.add(nodeHooks);
        customizer.accept(name, builder);
        Awa awa = builder.resource(TestHooks.class, nodeHooks).start();
        String actualName = awa.status().viewer();
        if (!actualName.equals(name)) {
            awa.close();
            throw new IllegalStateException("the customizer has renamed " + name + " to " + actualName
                    + ", but the extension finds nodes by their names; pass the names to AwaCluster.of");
        }
        network.add(awa.id(), name);
        hooks.put(name, nodeHooks);
        running.put(name, awa);
        return awa;
    }

    private String[] addresses() {
        return running.values().stream()
                .map(Awa::status)
                .flatMap(status ->
                        status.nodes().stream().filter(node -> node.id().equals(status.viewerId())))
                .map(NodeStatus::address)
                .toArray(String[]::new);
    }

    private void evaluateSchedules() {
        var pending = new CountDownLatch(hooks.size());
        hooks.values().forEach(each -> each.evaluateAfter(pending::countDown));
        Polling.untilTrue("the nodes to read the clock", () -> pending.getCount() == 0, view::describe);
    }

    private void awaitSettled(String event) {
        Polling.untilTrue("all nodes to notice " + event, view::isSettled, view::describe);
    }
}
