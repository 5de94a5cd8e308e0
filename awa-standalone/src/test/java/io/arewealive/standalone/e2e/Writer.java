package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeTable;
import io.arewealive.standalone.control.NoServerException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes its own rows of the node table through any server that responds, and repeats each write under the same command id until it is
 * acknowledged.
 */
final class Writer implements Runnable {

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int ROWS = 8;

    private final String name;
    private final List<LaunchedServer> servers;
    private final Random random;
    private final Lock writeLock;
    private final Journal journal;
    private final Duration pause;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Deque<String> rows = new ArrayDeque<>();
    private final Map<String, Node> knownRows = new HashMap<>();
    private Optional<Server> server = Optional.empty();
    private volatile boolean stopped;
    private int added;

    /**
     * Creates a writer that never pauses, so that every fault coincides with a write.
     *
     * @param writeLock held during each write; a test that holds it can compare the servers while nothing changes
     */
    Writer(String name, List<LaunchedServer> servers, long seed, Lock writeLock, Journal journal) {
        this(name, servers, seed, writeLock, journal, Duration.ZERO);
    }

    /** Creates a writer that pauses between writes, which leaves processor time for other processes. */
    static Writer withPauses(List<LaunchedServer> servers, Journal journal) {
        return new Writer("w", servers, 1, new ReentrantLock(), journal, PAUSE);
    }

    private Writer(
            String name, List<LaunchedServer> servers, long seed, Lock writeLock, Journal journal, Duration pause) {
        this.name = name;
        this.servers = servers;
        this.random = new Random(seed);
        this.writeLock = writeLock;
        this.journal = journal;
        this.pause = pause;
    }

    private interface Write {
        Outcome apply(NodeTable table, CommandId id);
    }

    private static final class RowNotFound extends RuntimeException {
        private static final long serialVersionUID = 1;

        RowNotFound(String row) {
            super(row);
        }
    }

    @Override
    public void run() {
        try {
            while (!stopped) {
                writeLock.lock();
                try {
                    write();
                } finally {
                    writeLock.unlock();
                }
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (Exception | AssertionError e) {
            failure.set(e);
        } finally {
            disconnect();
        }
    }

    void stop() {
        stopped = true;
    }

    long acknowledged() {
        if (failure.get() != null) {
            throw new AssertionError(name + " failed", failure.get());
        }
        return acknowledged.get();
    }

    List<Journal.Entry> entries() throws IOException {
        return journal.entries();
    }

    private void write() throws IOException {
        int kind = random.nextInt(3);
        int port = 1 + random.nextInt(65_535);
        if (rows.size() < 2 || (kind == 0 && rows.size() < ROWS)) {
            String row = name + "-" + added++;
            perform(row + " 127.1.0.1:" + port, (table, id) -> table.add(id, row, "127.1.0.1", port, ATTEMPT_TIMEOUT));
            rows.addLast(row);
        } else if (kind == 1) {
            String row = rows.removeFirst();
            perform(row, (table, id) -> table.delete(id, row(table, row).id(), false, ATTEMPT_TIMEOUT));
        } else {
            String row = rows.removeFirst();
            rows.addLast(row);
            perform(
                    row + " 127.1.0.1:" + port,
                    (table, id) -> table.update(
                            id, row(table, row).id(), NodeEdit.none().withPort(port), ATTEMPT_TIMEOUT));
        }
    }

    /** A server that was down may not have the row yet. */
    private Node row(NodeTable table, String row) {
        return knownRows.computeIfAbsent(row, any -> table.find(row).orElseThrow(() -> new RowNotFound(row)));
    }

    private void perform(String expected, Write write) throws IOException {
        var id = new AtomicReference<Optional<CommandId>>(Optional.empty());
        var applied = new AtomicReference<Done>();
        await(name + ": " + expected)
                .atMost(LaunchedServer.LONGEST)
                .pollDelay(Duration.ZERO)
                .pollInterval(PAUSE)
                .until(() -> {
                    attempt(write, id).ifPresent(applied::set);
                    return applied.get() != null;
                });
        journal.append(
                new Journal.Entry(applied.get().number(), id.get().orElseThrow().toString(), expected));
        acknowledged.incrementAndGet();
    }

    private Optional<Done> attempt(Write write, AtomicReference<Optional<CommandId>> id) {
        try {
            NodeTable nodes = server().nodes();
            CommandId commandId = id.get().orElseGet(nodes::newCommandId);
            id.set(Optional.of(commandId));
            Outcome outcome = write.apply(nodes, commandId);
            if (outcome instanceof Done applied) {
                return Optional.of(applied);
            }
            if (outcome instanceof Refused refused) {
                throw new AssertionError("refused: " + refused);
            }
        } catch (RemoteAwaException | NoServerException | RowNotFound e) {
            // The server is down or about to shut down. The caller tries again, possibly through another one.
        }
        disconnect();
        return Optional.empty();
    }

    private Server server() {
        if (server.isEmpty()) {
            server = Optional.of(servers.get(random.nextInt(servers.size())).connect());
        }
        return server.get();
    }

    private void disconnect() {
        server.ifPresent(Server::close);
        server = Optional.empty();
    }
}
