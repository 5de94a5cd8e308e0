package io.arewealive.core.fleet.check;

import io.arewealive.ask.Requests;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckTerms;
import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.probe.BackgroundThreads;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Starts check runs in the cluster, and runs the checks that other nodes request. Thread-safe. */
public final class CheckService implements AutoCloseable {

    private static final int MAX_RUNS = 100;
    private static final int MAX_THREADS = 16;
    private static final int MAX_QUEUED = 5_000;
    /**
     * The maximum number of concurrent probes, including those of scheduled checks. A probe that hangs despite an
     * interrupt keeps its thread.
     */
    private static final int MAX_PROBES = 1_000;

    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration MAX_FOLLOW_TIME = Duration.ofMinutes(1);

    private final Threads threads;
    private final ControllerContext context;
    private final ProbeTypes kinds;
    private final CheckPasswords passwords;
    private final CheckDistributor distributor;
    private final CheckRunner runner;
    private final CheckReceiver receiver;
    private final ElasticExecutor executor;
    private final BackgroundThreads probeThreads;
    private volatile Consumer<String> onPass = key -> {};
    private final ScheduledThreadPoolExecutor clock;
    private final Map<String, CheckRunState> runs = new BoundedMap<>(MAX_RUNS);

    /**
     * The settings for checks in this node's own configuration.
     *
     * @param cluster the name of the cluster
     * @param exec which programs other nodes may run on this node
     * @param keys the public keys of operators whose signatures are valid, read from their files on each call
     * @param group the maximum number of nodes that are contacted directly
     * @param ledger the file that records started runs; if empty, the records are only in memory
     * @param passwords protects the passwords of scheduled checks
     */
    public record Rules(
            String cluster,
            ExecSettings exec,
            Supplier<List<PublicKey>> keys,
            int group,
            Optional<Path> ledger,
            CheckPasswords passwords) {}

    /** Starts to accept requests from other nodes. */
    public CheckService(
            Threads threads,
            Rules rules,
            ProbeTypes kinds,
            ProbeContext probeContext,
            Requests requests,
            ControllerContext context)
            throws IOException {
        this.threads = threads;
        this.context = context;
        this.kinds = kinds;
        this.passwords = rules.passwords();
        this.executor = new ElasticExecutor(threads.factory("awa-check-" + threads.node()), MAX_THREADS, MAX_QUEUED);
        this.probeThreads = new BackgroundThreads(threads, "awa-check-probe", MAX_PROBES);
        this.clock = new ScheduledThreadPoolExecutor(1, threads.factory("awa-checks-" + threads.node()));
        clock.setKeepAliveTime(IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        clock.allowCoreThreadTimeOut(true);
        clock.setRemoveOnCancelPolicy(true);
        clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.distributor = new CheckDistributor(requests, rules.group(), clock);
        ActionLedger ledger = new ActionLedger(rules.ledger()).read();
        var policy = new ActionPolicy(rules.cluster(), rules.exec(), rules.keys());
        this.runner = new CheckRunner(
                this::nodeName,
                kinds,
                probeContext,
                new CheckActions(this::nodeName, probeContext.exec(), policy, ledger, context),
                probeThreads,
                context,
                name -> onPass.accept(new LocalCheck(name, nodeName()).key()));
        this.receiver = new CheckReceiver(
                this::nodeName, requests, distributor, runner, ledger, executor, clock, context.wall());
        requests.handle(CheckDistributor.TOPIC, receiver::receive);
        requests.handle(CheckReceiver.PARTS, (from, bytes) -> receive(bytes, CheckRunState::addPartialResults));
        requests.handle(CheckReceiver.RESULTS, (from, bytes) -> receive(bytes, CheckRunState::addResults));
    }

    /** Adds results of a node to a run. */
    private interface ResultHandler {
        void addTo(CheckRunState run, String node, List<CheckResult> found);
    }

    private byte[] receive(byte[] said, ResultHandler handler) {
        CheckResults.read(said)
                .ifPresent(results -> find(results.id())
                        .ifPresent(
                                run -> results.found().ifPresent(found -> handler.addTo(run, results.node(), found))));
        return new byte[0];
    }

    /** See {@link io.arewealive.check.Checks#refused}. */
    public long refused() {
        return receiver.refused() + runner.actions().refused();
    }

    /** Sets the listener that receives the key of each check that passes in a one-off run on this node. */
    public void onPass(Consumer<String> listener) {
        onPass = listener;
    }

    /** Returns this node's current name from the node table. An operator may have renamed the node since startup. */
    String nodeName() {
        return context.snapshot().get().status().viewer();
    }

    public CheckPasswords passwords() {
        return passwords;
    }

    /** Returns this node's check runner, for use by scheduled checks. */
    CheckRunner runner() {
        return runner;
    }

    /**
     * Checks that the definitions are valid on this node.
     *
     * @throws IllegalArgumentException if they are not; the message lists all problems
     */
    public void requireValid(String checks) {
        List<CheckDefinition> definitions = CheckDefinition.readNew(checks);
        CheckDefinition.requireValid(definitions, kinds.all());
        definitions.forEach(this::requireKnownTargets);
    }

    /** Validates the {@code only-on} and {@code repairs} fields against the cluster. */
    private void requireKnownTargets(CheckDefinition check) {
        if (check.repairs().isEmpty() && check.nodes().equals(NodeNames.ALL)) {
            return;
        }
        ClusterStatus status = context.snapshot().get().status();
        if (status.nodes().stream().map(NodeStatus::name).noneMatch(check.nodes()::contains)) {
            throw new IllegalArgumentException(
                    "check " + check.name() + ": only-on matches no node; the status lists all nodes");
        }
        RegistrySnapshot records = RegistrySnapshot.of(context.records().snapshot());
        check.repairs()
                .filter(name -> !records.isKnown(Level.SERVICES.key(name)))
                .ifPresent(name -> {
                    throw new IllegalArgumentException("check " + check.name() + ": it repairs the service " + name
                            + ", which no node monitors; add that service first");
                });
    }

    private Optional<CheckRunState> find(String id) {
        synchronized (runs) {
            return Optional.ofNullable(runs.get(id));
        }
    }

    /** See {@link io.arewealive.check.Checks#begin}. */
    public CheckRun begin(String checks, CheckTerms terms, String author, String newId) {
        requireValid(checks);
        ClusterStatus status = context.snapshot().get().status();
        CheckBatch batch = CheckRequest.batch(
                checks, terms, author, status.viewer(), newId, context.wall().get());
        var request = new CheckRequest(batch, terms, nodes(terms, status), distributor, clock, context);
        synchronized (runs) {
            if (runs.containsKey(batch.id())) {
                throw new IllegalArgumentException(
                        "checks with the id " + batch.id() + " were started before; a run cannot be repeated");
            }
            runs.put(batch.id(), request.run());
        }
        request.begin(status);
        return request.run().snapshot();
    }

    private static List<String> nodes(CheckTerms terms, ClusterStatus status) {
        List<String> all = status.nodes().stream().map(NodeStatus::name).toList();
        List<String> unknown = new ArrayList<>(terms.nodes());
        unknown.removeAll(all);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "no node has the name " + String.join(", ", unknown) + "; the status lists all nodes");
        }
        return terms.nodes().isEmpty() ? all : terms.nodes();
    }

    /** Starts the check runs in the store that this node has not received yet. Returns immediately. Thread-safe. */
    public void snapshotChanged() {
        if (!context.snapshot().get().joined()) {
            return; // not caught up yet, so this node may not know that it is in maintenance
        }
        context.records().snapshot().all(CheckBatch.RECORDS).forEach((id, batch) -> {
            if (!receiver.hasReceived(id)) {
                threads.reportingFailures(
                                "the start of check run " + id,
                                () -> batch.record().ifPresent(receiver::runStored))
                        .run();
            }
        });
    }

    /** See {@link io.arewealive.check.Checks#follow}. */
    public CheckRun follow(String id, int known, Duration wait) throws InterruptedException {
        CheckRunState run = find(id).orElseThrow(
                        () -> new IllegalArgumentException("this node has not started checks with the id " + id
                                + ", or has discarded their results; the number of runs it keeps is " + MAX_RUNS));
        return run.await(known, wait.compareTo(MAX_FOLLOW_TIME) < 0 ? wait : MAX_FOLLOW_TIME, context.nanos());
    }

    /** Interrupts running checks and does not wait for them. */
    @Override
    public void close() {
        clock.shutdownNow();
        executor.shutdownNow();
        probeThreads.close();
    }
}
