package io.arewealive.core.fleet.check;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.values.BoundedMap;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs the checks that other nodes request, and sends the results to the requesting node. Each run is executed at most
 * once. Thread-safe.
 */
final class CheckReceiver {

    static final String RESULTS = "awa.check.results";
    /** The topic for partial results of an unfinished run. */
    static final String PARTS = "awa.check.parts";

    private static final AsyncLogger LOG = AsyncLogger.of(CheckReceiver.class);
    private static final int MAX_RUNS = 1_000;
    /**
     * How long to wait for results before responding to a request. Results that take longer are sent in a separate
     * message.
     */
    private static final Duration DIRECT_RESULT_TIMEOUT = Duration.ofMillis(50);

    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofMillis(300);
    private static final Duration PARTIAL_RESULT_INTERVAL = Duration.ofSeconds(1);

    private final Supplier<String> node;
    private final Requests requests;
    private final CheckDistributor distributor;
    private final CheckRunner runner;
    private final ActionLedger ledger;
    private final Executor executor;
    private final ScheduledExecutorService clock;
    private final Supplier<Instant> wall;
    private final AtomicLong refused = new AtomicLong();
    private final Map<String, CompletableFuture<List<CheckResult>>> runs = new BoundedMap<>(MAX_RUNS);
    /** The results of the individual checks of unfinished runs, by run id. */
    private final Map<String, List<CompletableFuture<CheckResult>>> partialResults = new ConcurrentHashMap<>();

    CheckReceiver(
            Supplier<String> node,
            Requests requests,
            CheckDistributor distributor,
            CheckRunner runner,
            ActionLedger ledger,
            Executor executor,
            ScheduledExecutorService clock,
            Supplier<Instant> wall) {
        this.node = node;
        this.requests = requests;
        this.distributor = distributor;
        this.runner = runner;
        this.ledger = ledger;
        this.executor = executor;
        this.clock = clock;
        this.wall = wall;
    }

    /** Returns how many requests were refused because they were invalid or had expired. */
    long refused() {
        return refused.get();
    }

    /**
     * Handles a request to run checks. Returns the results if they are available quickly; otherwise they are sent
     * later.
     */
    byte[] receive(String from, byte[] question) throws InterruptedException, ExecutionException {
        CheckBatch batch = CheckBatch.read(question).orElse(null);
        if (batch == null) {
            refused.incrementAndGet();
            throw new IllegalArgumentException("this version does not understand the request");
        }
        if (!batch.forwardNodes().isEmpty()) {
            distributor.distribute(
                    batch,
                    batch.forwardNodes(),
                    () -> wall.get().isBefore(batch.expires()),
                    (other, answer) -> forwardResults(batch, answer));
        }
        CompletableFuture<List<CheckResult>> run = run(batch).orElse(null);
        if (run == null) {
            return CheckResults.notBegun(batch.id(), node.get()).write();
        }
        if (!from.equals(batch.origin())) { // a forwarded request: send the results straight to the origin
            sendWhenDone(batch, run);
            return new CheckResults(batch.id(), node.get(), Optional.empty()).write();
        }
        try {
            return new CheckResults(
                            batch.id(),
                            node.get(),
                            Optional.of(run.get(DIRECT_RESULT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)))
                    .write();
        } catch (TimeoutException e) {
            sendWhenDone(batch, run);
            return new CheckResults(batch.id(), node.get(), Optional.empty()).write();
        }
    }

    /**
     * Handles the response of a node to which this node has passed a request. If the response contains results, sends
     * them to the origin, which is the node that collects the results of the run.
     *
     * <p>In practice, this method sends results only when this node is itself the origin. If this node is not the
     * origin, the responding node leaves the results out of the response and sends them straight to the origin.
     */
    private void forwardResults(CheckBatch batch, Answer answer) {
        if (answer instanceof Answer.Given given
                && CheckResults.read(given.bytes()).flatMap(CheckResults::found).isPresent()) {
            send(batch, given.bytes());
        }
    }

    /** Returns true if this node has received the run with the given id since startup. */
    boolean hasReceived(String id) {
        synchronized (runs) {
            return runs.containsKey(id);
        }
    }

    /** Runs a request that the origin has put in the store for nodes that it could not reach. */
    void runStored(CheckBatch batch) {
        synchronized (runs) {
            if (!batch.isFor(node.get()) || runs.containsKey(batch.id())) {
                return;
            }
            if (ledger.isDamaged() && batch.repairs()) {
                var unknown = CompletableFuture.completedFuture(sameResult(
                        batch,
                        CheckState.UNKNOWN,
                        "the node has lost its records of started runs, and may have run this before"));
                runs.put(batch.id(), unknown);
                sendWhenDone(batch, unknown);
                return;
            }
        }
        run(batch).ifPresent(run -> sendWhenDone(batch, run));
    }

    private void sendWhenDone(CheckBatch batch, CompletableFuture<List<CheckResult>> run) {
        CompletableFuture<Void> unused = run.thenAccept(
                results -> send(batch, new CheckResults(batch.id(), node.get(), Optional.of(results)).write()));
        sendParts(batch, run, 0);
    }

    /** Sends partial results every second, so that the origin sees them while slow checks are running. */
    private void sendParts(CheckBatch batch, CompletableFuture<List<CheckResult>> run, int reported) {
        schedule(PARTIAL_RESULT_INTERVAL, () -> {
            if (run.isDone()) {
                return;
            }
            List<CheckResult> found = partialResults.getOrDefault(batch.id(), List.of()).stream()
                    .filter(CompletableFuture::isDone)
                    .map(CompletableFuture::join)
                    .toList();
            if (found.size() > reported) {
                requests.send(
                        PARTS,
                        List.of(batch.origin()),
                        new CheckResults(batch.id(), node.get(), Optional.of(found)).write(),
                        SEND_TIMEOUT,
                        answer -> {});
            }
            sendParts(batch, run, found.size());
        });
    }

    private void schedule(Duration pause, Runnable then) {
        try {
            Future<?> unused = clock.schedule(then, pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // This node is closing, so the task is dropped.
        }
    }

    /** Sends the results to the origin of the run, and retries until they arrive or the run expires. */
    private void send(CheckBatch batch, byte[] results) {
        requests.send(RESULTS, List.of(batch.origin()), results, SEND_TIMEOUT, answer -> {
            if (answer instanceof Answer.Missing && wall.get().isBefore(batch.expires())) {
                schedule(RETRY_DELAY, () -> send(batch, results));
            }
        });
    }

    /**
     * Starts a run, or returns the existing run with the same id. The result is empty if the run cannot start now,
     * because the node is stopping or overloaded.
     */
    private Optional<CompletableFuture<List<CheckResult>>> run(CheckBatch batch) {
        CompletableFuture<List<CheckResult>> mine;
        synchronized (runs) {
            CompletableFuture<List<CheckResult>> known = runs.get(batch.id());
            if (known != null) {
                return Optional.of(known);
            }
            mine = new CompletableFuture<>();
            runs.put(batch.id(), mine);
        }
        try {
            executor.execute(() -> begin(batch, mine));
        } catch (RejectedExecutionException e) {
            synchronized (runs) {
                runs.remove(batch.id(), mine);
            }
            return Optional.empty();
        }
        return Optional.of(mine);
    }

    private void begin(CheckBatch batch, CompletableFuture<List<CheckResult>> result) {
        Instant now = wall.get();
        if (!now.isBefore(batch.expires())) {
            refused.incrementAndGet();
            LOG.warn(
                    "node={} does not run checks {} of {}: they expired at {}",
                    node.get(),
                    batch.id(),
                    batch.author(),
                    batch.expires());
            result.complete(sameResult(batch, CheckState.FAILED, "refused: the run expired at " + batch.expires()));
            return;
        }
        // Refuse a request that does not list this node. An operator's signature is valid only for the listed nodes.
        if (!batch.isFor(node.get())) {
            refused.incrementAndGet();
            result.complete(sameResult(batch, CheckState.FAILED, "refused: the run is for other nodes"));
            return;
        }
        try {
            List<CheckDefinition> definitions = CheckDefinition.readFor(node.get(), batch.checks());
            if (definitions.isEmpty()) {
                result.complete(List.of());
                return;
            }
            boolean acts = batch.repairs()
                    && definitions.stream().anyMatch(check -> check.action().isPresent());
            if (!ledger.recordRun(batch.id(), batch.expires(), now, acts)) {
                result.complete(sameResult(
                        batch,
                        CheckState.UNKNOWN,
                        "the node had begun this run before it was restarted, and does not repeat it"));
                return;
            }
            runChecks(definitions, batch, result);
        } catch (RuntimeException | IOException e) {
            result.complete(sameResult(batch, CheckState.FAILED, "not begun: " + e.getMessage()));
        }
    }

    /** Runs the checks in parallel, as far as threads are available. The first check runs on the calling thread. */
    private void runChecks(
            List<CheckDefinition> definitions, CheckBatch batch, CompletableFuture<List<CheckResult>> result) {
        List<CompletableFuture<CheckResult>> all = definitions.stream()
                .map(check -> new CompletableFuture<CheckResult>())
                .toList();
        partialResults.put(batch.id(), all);
        for (int i = 1; i < definitions.size(); i++) {
            CheckDefinition check = definitions.get(i);
            CompletableFuture<CheckResult> one = all.get(i);
            try {
                executor.execute(() -> runCheck(check, batch, one));
            } catch (RejectedExecutionException e) {
                one.complete(CheckResult.of(node.get(), check.name(), CheckState.UNKNOWN, "the node is overloaded"));
            }
        }
        runCheck(definitions.get(0), batch, all.get(0));
        CompletableFuture<Void> unused = CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
                .thenRun(() -> {
                    partialResults.remove(batch.id());
                    result.complete(all.stream().map(CompletableFuture::join).toList());
                });
    }

    private void runCheck(CheckDefinition check, CheckBatch batch, CompletableFuture<CheckResult> result) {
        try {
            result.complete(runner.run(check, batch));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.complete(CheckResult.of(node.get(), check.name(), CheckState.UNKNOWN, "the node is stopping"));
        } catch (Throwable e) { // a probe may throw anything, and the origin must still get a result
            result.complete(
                    CheckResult.of(node.get(), check.name(), CheckState.UNKNOWN, ForeignText.masked(e.toString())));
        }
    }

    /** Returns the same result for each check of the request. */
    private List<CheckResult> sameResult(CheckBatch batch, CheckState state, String why) {
        List<CheckDefinition> definitions;
        try {
            definitions = CheckDefinition.readFor(node.get(), batch.checks());
        } catch (RuntimeException e) {
            return List.of(CheckResult.of(node.get(), "", state, why));
        }
        return definitions.stream()
                .map(check -> CheckResult.of(node.get(), check.name(), state, why))
                .toList();
    }
}
