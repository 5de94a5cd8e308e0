package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.testkit.History;
import io.arewealive.testkit.Linearizability;
import io.arewealive.testkit.Operation;
import io.arewealive.testkit.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clients that read and write keys through all servers of a cluster and record a history, which is checked for linearizability. */
final class KvClients implements AutoCloseable {

    private static final int CLIENTS = 5;

    /** The checker's limit for one key, divided among the clients. */
    private static final int MAX_PER_KEY = Linearizability.MAX_OPERATIONS / CLIENTS - 1;

    private final long seed;
    private final History history = new History();
    private final List<KvWorker> workers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    KvClients(LaunchedCluster cluster, long seed) {
        this.seed = seed;
        List<Path> servers =
                cluster.servers().stream().map(LaunchedServer::data).toList();
        for (int client = 1; client <= CLIENTS; client++) {
            var worker = new KvWorker(client, servers, MAX_PER_KEY, seed + client, history::add);
            workers.add(worker);
            var thread = new Thread(worker, "client-" + client);
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
        }
    }

    /** The number of completed operations. */
    int completed() {
        return history.size();
    }

    /** Waits until the clients have completed this many more operations. */
    void awaitOperations(int operations) {
        int target = history.size() + operations;
        await("operations of seed " + seed)
                .atMost(LaunchedServer.LONGEST)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    workers.forEach(KvWorker::assertNotFailed);
                    return history.size() >= target;
                });
    }

    /** Stops all clients and asserts that the recorded history is linearizable. */
    void finishAndCheck(String what) throws InterruptedException {
        workers.forEach(KvWorker::stop);
        for (Thread thread : threads) { // the results of pending operations belong to the history, too
            thread.join(LaunchedServer.LONGEST.toMillis());
            assertFalse(thread.isAlive(), thread::getName);
        }
        workers.forEach(KvWorker::assertNotFailed);
        List<Operation> operations = history.operations();
        Verdict verdict = Linearizability.check(operations);
        System.out.printf(
                "%s, seed %d: %d operations, %d with unknown outcome: %s%n",
                what, seed, operations.size(), history.unknown(), verdict);
        assertEquals(Verdict.Linearizable.class, verdict.getClass(), verdict::toString);
    }

    @Override
    public void close() {
        workers.forEach(KvWorker::stop);
    }
}
