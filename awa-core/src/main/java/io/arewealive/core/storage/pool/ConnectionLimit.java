package io.arewealive.core.storage.pool;

import io.arewealive.ask.Requests;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports that the database has reached its connection limit. While the application's pool on this node cannot grow,
 * this class also asks all nodes to test whether the limit has been reached. A node that finds the limit reached may
 * close its dedicated connection ({@link OwnConnection}) to free a slot.
 *
 * <p>Without this request, the other nodes would notice the limit only when they next renew their dedicated
 * connections. By then, the application on this node would have timed out while waiting for a connection.
 */
public final class ConnectionLimit {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final String TOPIC = "awa.connection-limit";

    /**
     * How long the pool must lack connections before the first request is sent. This is longer than a pool needs to
     * replace a connection.
     */
    private static final Duration DELAY = Duration.ofSeconds(1);

    private static final Duration REPETITION = Duration.ofSeconds(5);

    /**
     * How long the pool must lack connections before the problem becomes a warning. By then, all nodes that can release
     * their dedicated connection have done so, and the pool has retried.
     */
    private static final Duration WARNING_DELAY = Duration.ofSeconds(20);

    private final Threads threads;
    private final List<HostConnections> pools;
    private final Requests requests;
    private volatile Optional<Problem> problem = Optional.empty();

    // accessed only by the node's event loop
    private OptionalLong lacksSinceNanos = OptionalLong.empty();
    private long nextRequestNanos;

    public ConnectionLimit(Threads threads, List<HostConnections> pools, Requests requests) {
        this.threads = threads;
        this.pools = List.copyOf(pools);
        this.requests = requests;
        requests.handle(TOPIC, (from, request) -> {
            this.pools.forEach(HostConnections::testLimit);
            return new byte[0];
        });
    }

    /**
     * Sends a request if one is due, and updates the problem. Called by the event loop for each status snapshot. Does
     * not block.
     */
    public void update() {
        long now = threads.nowNanos();
        if (pools.stream().noneMatch(HostConnections::poolLacksConnections)) {
            lacksSinceNanos = OptionalLong.empty();
        } else if (lacksSinceNanos.isEmpty()) {
            lacksSinceNanos = OptionalLong.of(now);
            nextRequestNanos = now + DELAY.toNanos();
        } else if (now - nextRequestNanos >= 0) {
            nextRequestNanos = now + REPETITION.toNanos();
            requests.send(TOPIC, requests.online(), new byte[0], REPETITION, answer -> {});
        }
        boolean isRefused = now - lacksSinceNanos.orElse(now) >= WARNING_DELAY.toNanos();
        Optional<Problem> next = pools.stream()
                .flatMap(each -> each.limit().stream())
                .findFirst()
                .map(refusal -> describe(refusal, isRefused));
        if (!next.map(Problem::severity).equals(problem.map(Problem::severity))) {
            next.ifPresent(each -> LOG.warn("node={} {}; {}", threads.node(), each.message(), each.remedy()));
        }
        problem = next;
    }

    private Problem describe(String refusal, boolean isRefused) {
        return new Problem(
                ProblemCode.CONNECTION_LIMIT,
                isRefused ? Severity.WARNING : Severity.INFO,
                threads.node(),
                "the database has reached its connection limit (" + refusal + "), so "
                        + (isRefused
                                ? "the application's pool cannot grow"
                                : "AWA releases its dedicated connection while it can borrow from the application's pool"),
                "raise the limit to cover all pools, one extra connection per instance and one spare, or make the pools smaller; until then work may pause while the pool is exhausted");
    }

    /** Returns a problem while the database has no connection to spare. Thread-safe. */
    public Optional<Problem> problem() {
        return problem;
    }
}
