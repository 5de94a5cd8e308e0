package io.arewealive.standalone.elsewhere;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.step.StatusCodec;
import io.arewealive.core.network.transport.StatusClient;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Queries all other nodes in parallel, in random order. The first response from a node with a quorum is used
 * immediately. A response without a quorum may come from the minority side of a network partition, so the poll then
 * waits briefly for a better response.
 *
 * @param answer the best response that arrived in time
 * @param failures why other nodes did not respond, by node name
 */
record PeerPoll(Optional<Response> answer, Map<String, String> failures) {

    private static final int MAX_PARALLEL = 32;
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(2);
    static final Duration GRACE_PERIOD = Duration.ofMillis(500);
    private static final String TIMEOUT_FAILURE = "no response within " + TOTAL_TIMEOUT.toSeconds() + " s";

    /**
     * The response of a node.
     *
     * @param address the address that was queried
     * @param status its status
     */
    record Response(String address, ClusterStatus status) {

        boolean isBetterThan(Response other) {
            if (status.quorum() != other.status.quorum()) {
                return status.quorum();
            }
            return status.version() > other.status.version();
        }
    }

    /** The result of querying a node: a response or a failure. */
    private record Attempt(String name, Optional<Response> answer, String failure) {}

    static PeerPoll of(KnownNodes known, StatusClient client) throws InterruptedException {
        return of(known, client, TOTAL_TIMEOUT);
    }

    /** Queries all other nodes, with the given total timeout. */
    static PeerPoll of(KnownNodes known, StatusClient client, Duration timeout) throws InterruptedException {
        List<KnownNodes.Row> others = new ArrayList<>(known.nodes());
        others.removeIf(row -> row.name().equals(known.self()));
        Collections.shuffle(others);
        ExecutorService threads =
                Executors.newFixedThreadPool(MAX_PARALLEL, work -> Threads.helper("awa-peer-poll", work));
        try {
            CompletionService<Attempt> attempts = new ExecutorCompletionService<>(threads);
            Map<String, String> failures = new TreeMap<>();
            for (KnownNodes.Row row : others) {
                failures.put(row.name(), TIMEOUT_FAILURE);
                Future<Attempt> unused = attempts.submit(() -> attempt(row, known, client));
            }
            return gather(attempts, failures, timeout);
        } finally {
            threads.shutdownNow();
        }
    }

    /**
     * Queries the node that owns the data directory. That node may be embedded in an application, in which case it is
     * running but has no control port.
     */
    static CompletableFuture<Optional<Response>> self(KnownNodes known, StatusClient client) {
        return BackgroundTask.call(
                "awa-self-poll",
                () -> known.nodes().stream()
                        .filter(row -> row.name().equals(known.self()))
                        .findFirst()
                        .flatMap(row -> attempt(row, known, client).answer()));
    }

    private static PeerPoll gather(CompletionService<Attempt> attempts, Map<String, String> failures, Duration timeout)
            throws InterruptedException {
        Optional<Response> best = Optional.empty();
        long end = System.nanoTime() + timeout.toNanos();
        for (int waiting = failures.size(); waiting > 0; waiting--) {
            Future<Attempt> next = attempts.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (next == null) {
                break;
            }
            Attempt attempt = result(next);
            failures.put(attempt.name(), attempt.failure());
            if (attempt.answer().isPresent()) {
                if (best.isEmpty()) {
                    end = Math.min(end, System.nanoTime() + GRACE_PERIOD.toNanos());
                }
                Response present = attempt.answer().get();
                best = best.filter(previous -> !present.isBetterThan(previous)).or(attempt::answer);
                if (present.status().quorum()) {
                    break;
                }
            }
        }
        return new PeerPoll(best, failures);
    }

    private static Attempt result(Future<Attempt> done) throws InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the query failed: " + e.getCause(), e);
        }
    }

    private static Attempt attempt(KnownNodes.Row row, KnownNodes known, StatusClient client) {
        try {
            ClusterStatus status = StatusCodec.decode(client.ask(row.host(), row.port(), known.clusterId()));
            return new Attempt(row.name(), Optional.of(new Response(row.address(), status)), "");
        } catch (IOException e) {
            return new Attempt(row.name(), Optional.empty(), String.valueOf(e.getMessage()));
        } catch (WireException e) {
            return new Attempt(
                    row.name(),
                    Optional.empty(),
                    "its response cannot be read, possibly because it runs a newer version of AWA: " + e.getMessage());
        }
    }
}
