package io.arewealive.benchmarks.cluster;

import io.arewealive.Awa;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.kv.KvValue;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/** Fills the data directory of a server before its start. An embedded node in this JVM writes the data. */
public final class DataSeeder {

    private static final int THREADS = 256;
    private static final KvValue VALUE = KvValue.of("v".repeat(64));

    private DataSeeder() {}

    /** Updates a row this many times and retains all changes. */
    public static void writeChanges(BenchmarkContext context, AwaServerProcess server, String profile, int changes)
            throws IOException, InterruptedException {
        writeChanges(context, server, profile, changes, changes);
    }

    /** Updates a row this many times and retains only the latest changes. */
    public static void writeChanges(
            BenchmarkContext context, AwaServerProcess server, String profile, int retained, int changes)
            throws IOException, InterruptedException {
        seed(context, server, profile, Map.of("awa.changes.keep", Integer.toString(retained)), awa -> {
            awa.nodes().add("row", "127.1.0.1", 1);
            NodeId row = awa.nodes().find("row").orElseThrow().id();
            runConcurrently(
                    changes,
                    i -> awa.nodes()
                            .update(row, NodeEdit.none().withPort(2 + i % 60_000))
                            .orElseThrow());
            awa.nodes().delete(row, true);
        });
    }

    /** Adds this many nodes, which never start. */
    public static void addNodes(BenchmarkContext context, AwaServerProcess server, String profile, int nodes)
            throws IOException, InterruptedException {
        seed(
                context,
                server,
                profile,
                Map.of(),
                awa -> runConcurrently(
                        nodes,
                        i -> awa.nodes().add("node-" + i, "127.1.0.1", 7800).orElseThrow()));
    }

    /** Acquires a lock that stays held for a day, also after the node that acquired it has stopped. */
    public static void acquireLock(BenchmarkContext context, AwaServerProcess server, String profile)
            throws IOException, InterruptedException {
        seed(context, server, profile, Map.of(), awa -> {
            if (awa.failover().tryLock("held", Duration.ofDays(1)).isEmpty()) {
                throw new IllegalStateException("the lock is already held");
            }
        });
    }

    /** Writes this many keys with values of 64 bytes. */
    public static void writeKeys(BenchmarkContext context, AwaServerProcess server, String profile, int keys)
            throws IOException, InterruptedException {
        seed(
                context,
                server,
                profile,
                Map.of("awa.kv.max-bytes", "64MiB"),
                awa -> runConcurrently(
                        keys, i -> awa.keyValue().set("join/" + i, VALUE).orElseThrow()));
    }

    private static void seed(
            BenchmarkContext context,
            AwaServerProcess server,
            String profile,
            Map<String, String> settings,
            DataWriter writer)
            throws IOException, InterruptedException {
        var builder = Awa.builder()
                .standalone()
                .first()
                .name(server.name())
                .host("127.0.0.1")
                .port(server.port())
                .data(server.data())
                .set("awa.profile", profile)
                .set("awa.jmx.enabled", "false");
        settings.forEach(builder::set);
        Path file = server.directory().resolve("cluster.properties");
        if (context.options().tls() && Files.exists(file)) {
            builder.config(file);
        }
        try (Awa awa = builder.start()) {
            if (!awa.awaitJoined(Duration.ofSeconds(30))) {
                throw new IllegalStateException("the node that writes the data did not join within 30 s");
            }
            writer.write(awa);
        }
        Wait.until(
                "the release of the data directory",
                Duration.ofMillis(20),
                () -> isFree(server.data().resolve("lock")));
    }

    private static boolean isFree(Path lock) throws IOException {
        try (var channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock fileLock = channel.tryLock()) {
            return fileLock != null;
        }
    }

    private static void runConcurrently(int times, IntConsumer operation) throws InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> futures = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int from = thread;
                futures.add(executor.submit(() -> {
                    for (int i = from; i < times; i += THREADS) {
                        operation.accept(i);
                    }
                }));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the data cannot be written", e.getCause());
        } finally {
            executor.shutdownNow();
        }
    }

    /** Writes the data. */
    private interface DataWriter {
        void write(Awa awa) throws InterruptedException;
    }
}
