package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.command.Outcome;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.storage.log.Disk;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvValue;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Injects errors into the threads of a node, by the clock and the disk that the application provides, and by listeners. */
@EnabledOnOs(OS.LINUX)
class PlantedErrorsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final AtomicInteger rows = new AtomicInteger();
    private volatile String failingThread = "nobody";

    private void failOnSelectedThread() {
        if (Thread.currentThread().getName().startsWith(failingThread)) {
            throw new OutOfMemoryError("planted");
        }
    }

    private final InstantSource clock = () -> {
        failOnSelectedThread();
        return Instant.ofEpochMilli(System.currentTimeMillis());
    };

    private Disk failing(Disk disk) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write")) {
                        failOnSelectedThread();
                    }
                    try {
                        return method.invoke(disk, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa-loop-", "awa-log-"})
    void leaderResignsAndReportsLossOfVitalThread(String thread, @TempDir Path dir) {
        try (var cluster =
                new TestCluster(dir, Transport.SHARED_LOOPBACK).withClock(clock).onDisks(this::failing)) {
            cluster.startAll(7800, "a", "b", "c");
            awaiting()
                    .until(() -> cluster.nodes.values().stream()
                            .map(node -> node.log().status())
                            .allMatch(log -> log.voters().size() == 3 && !log.joint()));
            String leader = cluster.node("a").status().leader().orElseThrow();
            String other = leader.equals("a") ? "b" : "a";

            failingThread = thread + leader;
            Outcome last = add(cluster.node(leader)); // this write needs the log thread, even if nothing else used it
            assertTrue(!(last instanceof Outcome.Done), last::toString);

            awaiting().until(() -> add(cluster.node(other)) instanceof Outcome.Done);
            awaiting()
                    .until(() -> cluster.node(leader).status().problems().stream()
                            .anyMatch(problem -> problem.severity() == Severity.CRITICAL
                                    && problem.message().contains("java.lang.OutOfMemoryError: planted")
                                    && problem.remedy().contains("restart this node")));
            long begin = System.nanoTime();
            assertTrue(!(add(cluster.node(leader)) instanceof Outcome.Done));
            cluster.node(leader).refreshStatus(Duration.ofSeconds(1));
            assertTrue(Duration.ofNanos(System.nanoTime() - begin).compareTo(Duration.ofSeconds(30)) < 0);
            assertEquals(
                    thread.equals("awa-loop-"),
                    cluster.node(leader).localState().phase() == LocalState.Phase.FAILED);
            if (thread.equals("awa-loop-")) {
                awaiting().until(() -> cluster.sees(other, leader, NodeState.OFFLINE));
            }
        }
    }

    @Test
    void databaseContinuesAfterError(@TempDir Path dir) {
        try (var cluster =
                new TestCluster(dir, Transport.SHARED_LOOPBACK).withClock(clock).withDatabases()) {
            Awa a = cluster.startAll(7800, "a").node("a");
            failingThread = "awa-store-a";
            assertInstanceOf(Outcome.Done.class, add(a));
            awaiting()
                    .until(() -> a.status().problems().stream()
                            .anyMatch(problem -> problem.subject().equals("store")
                                    && problem.message().contains("planted")));

            failingThread = "nobody";

            awaiting()
                    .until(() -> a.status().problems().stream()
                            .noneMatch(problem -> problem.subject().equals("store")));
        }
    }

    @Test
    void callsFailingListenerAgainAndReportsIt(@TempDir Path dir) {
        try (var cluster = new TestCluster(dir, Transport.SHARED_LOOPBACK)) {
            Awa a = cluster.startAll(7800, "a").node("a");
            var events = new AtomicInteger();
            var keys = new AtomicInteger();
            a.addListener(event -> fail(events, event), Set.of(EventStream.CLUSTER));
            a.keyValue().watch("", 0, new KvListener() {
                @Override
                public void changed(KvChange change) {
                    keys.incrementAndGet();
                    throw new NoClassDefFoundError("planted");
                }

                @Override
                public void lost(long after, long revision) {
                    throw new AssertionError("nothing is lost here");
                }
            });

            for (int i = 1; i <= 2; i++) {
                int calls = i;
                add(a);
                a.keyValue().set("key", KvValue.of("value" + i));
                awaiting().until(() -> events.get() >= calls && keys.get() == calls);
            }

            awaiting()
                    .until(() -> 2
                            == a.status().problems().stream()
                                    .filter(problem -> problem.severity() == Severity.WARNING)
                                    .filter(problem -> problem.message()
                                            .matches("(?s)listener .* failed \\d+ times and continues: .*planted.*"))
                                    .count());
        }
    }

    private static void fail(AtomicInteger calls, Event event) {
        calls.incrementAndGet();
        throw new AssertionError("planted at " + event.number());
    }

    /** Adds a new row each time, because an earlier one with an unknown outcome may exist. */
    private Outcome add(Awa node) {
        return node.nodes().add(node.nodes().newCommandId(), "row-" + rows.incrementAndGet(), "127.1.0.1", 1, TIMEOUT);
    }
}
