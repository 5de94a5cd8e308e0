package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills servers while two writers in other processes write through different servers at the same time. Each acknowledged write is on the
 * writer's disk before its next write, and must be on every server after every round.
 */
class KillIT {

    private static final int WRITERS = 2;

    /** The default covers each kind of round. */
    private static final int ROUNDS = Integer.getInteger("test.kill.rounds", 20);

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final ReentrantReadWriteLock quiescence = new ReentrantReadWriteLock(true);
    private final List<Writer> writers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Journal> journals = new ArrayList<>();

    @TempDir
    private Path home;

    private LaunchedCluster cluster;
    private List<NodeChange> checked = List.of();

    @BeforeEach
    void start() throws IOException {
        cluster = LaunchedCluster.withDatabases(home, 3);
        try (Server server = cluster.server(1).connect()) { // the end of the test reads all changes
            server.settings()
                    .set(server.settings().newCommandId(), "awa.changes.keep", "1000000", LaunchedServer.LONGEST)
                    .orElseThrow();
        }
        for (int number = 1; number <= WRITERS; number++) {
            var journal = new Journal(home.resolve("acknowledged-" + number));
            journals.add(journal);
            Lock writeLock = quiescence.readLock();
            var writer = new Writer("w" + number, cluster.servers(), seed + number, writeLock, journal);
            writers.add(writer);
            var thread = new Thread(writer, "writer-" + number);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
    }

    @AfterEach
    void close() throws Exception {
        writers.forEach(Writer::stop);
        cluster.close();
        for (Journal journal : journals) {
            journal.close();
        }
    }

    @Test
    @Tag("A11")
    @Tag("A12")
    @Tag("A19")
    @Tag("long")
    void keepsAcknowledgedWritesThroughKills() throws IOException {
        killInRounds(ROUNDS);
    }

    private void killInRounds(int count) throws IOException {
        for (int round = 0; round < count; round++) {
            awaitWrites(1 + random.nextInt(6));
            List<LaunchedServer> killed = victims(round);
            killed.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly));
            killed.forEach(LaunchedServer::kill9);
            if (killed.size() == 1) {
                awaitWrites(2);
            }
            killed.forEach(LaunchedServer::start);
            if (round % 4 == 3) {
                killed.forEach(LaunchedServer::awaitServing);
                killed.forEach(LaunchedServer::kill9);
                killed.forEach(LaunchedServer::start);
            }
            awaitWrites(2);
            check("round " + round + " of seed " + seed);
        }
        writers.forEach(Writer::stop);
        checked = List.of();
        check("the end of seed " + seed);
        assertTrue(checked.size() > count * 3, "writes: " + checked.size());
    }

    /** Selects one server, all, two, or one that is killed again right after its restart. */
    private List<LaunchedServer> victims(int round) {
        List<LaunchedServer> servers = new ArrayList<>(cluster.servers());
        Collections.shuffle(servers, random);
        return servers.subList(0, List.of(1, 3, 2, 1).get(round % 4));
    }

    private void awaitWrites(long more) {
        long wanted = acknowledgedWrites() + more;
        await("writes " + wanted + " of seed " + seed)
                .atMost(LaunchedServer.LONGEST)
                .until(() -> acknowledgedWrites() >= wanted);
    }

    private long acknowledgedWrites() {
        return writers.stream().mapToLong(Writer::acknowledged).sum();
    }

    private void check(String round) throws IOException {
        quiescence.writeLock().lock();
        try {
            cluster.servers().forEach(LaunchedServer::awaitServing);
            await(round + ": equal node tables")
                    .atMost(LaunchedServer.LONGEST)
                    .ignoreExceptions()
                    .until(this::allAreEqual);
            Picture first = Picture.of(cluster.server(1), checked).assertConsistent(round);
            for (LaunchedServer node : cluster.servers()) {
                assertEquals(first, Picture.of(node, checked), round);
            }
            checked = first.changes();
            for (Writer writer : writers) {
                writer.entries().forEach(entry -> assertContains(first, entry, round));
            }
        } finally {
            quiescence.writeLock().unlock();
        }
    }

    private boolean allAreEqual() {
        Set<String> states = new HashSet<>();
        for (LaunchedServer node : cluster.servers()) {
            try (Server server = node.connect()) {
                states.add(server.nodes().version() + " " + server.nodes().hash());
            }
        }
        return states.size() == 1;
    }

    private static void assertContains(Picture picture, Journal.Entry entry, String round) {
        assertTrue(
                entry.version() <= picture.version(), () -> round + ": " + entry + " is beyond " + picture.version());
        NodeChange change = picture.changes().get((int) entry.version() - 1);
        assertEquals(entry.commandId(), change.commandId().toString(), () -> round + ": " + entry + " but " + change);
        String name = entry.expected().split(" ", 2)[0];
        assertEquals(
                entry.expected(),
                change.data().map(KillIT::text).orElse(name),
                () -> round + ": " + entry + " but " + change);
    }

    private static String text(Node row) {
        return row.name() + " " + row.address();
    }
}
