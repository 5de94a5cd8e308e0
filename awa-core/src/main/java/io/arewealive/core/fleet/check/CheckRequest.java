package io.arewealive.core.fleet.check;

import io.arewealive.ask.Answer;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckTerms;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs checks on nodes, and collects their results until the caller's timeout expires. Thread-safe. */
final class CheckRequest {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    /**
     * How long to wait for a node's confirmation before also writing the request to the store. The node may be
     * partitioned, and finds the request there when it reconnects.
     */
    private static final Duration CUT_OFF_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private final CheckBatch batch;
    private final CheckTerms terms;
    private final List<String> nodes;
    private final CheckRunState run;
    private final CheckDistributor distributor;
    private final ScheduledExecutorService clock;
    private final ControllerContext context;
    private final String later;

    /**
     * Creates a request, which {@link #begin} sends.
     *
     * @param nodes the names of the nodes that run the checks
     */
    CheckRequest(
            CheckBatch batch,
            CheckTerms terms,
            List<String> nodes,
            CheckDistributor distributor,
            ScheduledExecutorService clock,
            ControllerContext context) {
        this.batch = batch;
        this.terms = terms;
        this.nodes = nodes;
        this.run = new CheckRunState(batch.id(), nodes);
        this.distributor = distributor;
        this.clock = clock;
        this.context = context;
        this.later = terms.lifetime().isZero()
                ? ""
                : "; it runs the checks if it is back online before " + batch.expires()
                        + ", unless it had already started them";
    }

    /** Creates the request that is sent to nodes. */
    static CheckBatch batch(String checks, CheckTerms terms, String author, String origin, String newId, Instant now) {
        return new CheckBatch(
                terms.signature().map(CheckSeal::id).orElse(newId),
                origin,
                author,
                terms.signature().map(CheckSeal::expires).orElse(now.plus(terms.validity())),
                terms.repairs(),
                checks,
                terms.signature().map(CheckSeal::signature),
                terms.nodes(),
                List.of());
    }

    CheckRunState run() {
        return run;
    }

    /** Sends the request to all available nodes. */
    void begin(ClusterStatus status) {
        List<String> online = status.nodes().stream()
                .filter(node -> node.state() != NodeState.OFFLINE && node.state() != NodeState.LEFT)
                .map(NodeStatus::name)
                .filter(nodes::contains)
                .toList();
        List<String> away = new ArrayList<>(nodes);
        away.removeAll(online);
        away.forEach(node -> missed(node, "it is not online"));
        if (!away.isEmpty()) {
            store();
        }
        long end = context.nanos().getAsLong() + terms.timeout().toNanos();
        distributor.distribute(
                batch,
                online,
                () -> context.nanos().getAsLong() - end < 0 && !run.waiting().isEmpty(),
                this::answered);
        later(CUT_OFF_TIMEOUT, () -> {
            if (away.isEmpty() && run.waiting().stream().anyMatch(node -> !run.hasBegun(node))) {
                store();
            }
        });
        pollResults();
        later(terms.timeout(), () -> run.waiting().forEach(node -> missed(node, "it did not respond in time")));
    }

    /**
     * Periodically asks for the results of each node that has started the run. Polling is needed because a node that
     * restarts during the run does not send its results unless it is asked.
     */
    private void pollResults() {
        later(POLL_INTERVAL, () -> {
            List<String> waiting = run.waiting();
            if (!waiting.isEmpty()) {
                waiting.stream()
                        .filter(run::hasBegun)
                        .forEach(node -> distributor.askOnce(batch, node, answer -> answered(node, answer)));
                pollResults();
            }
        });
    }

    private void later(Duration pause, Runnable then) {
        try {
            Future<?> unused = clock.schedule(then, pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            throw new IllegalStateException("this node is closed", e);
        }
    }

    private void answered(String node, Answer answer) {
        if (answer instanceof Answer.Given given) {
            CheckResults.read(given.bytes())
                    .flatMap(CheckResults::found)
                    .ifPresentOrElse(found -> run.addResults(node, found), () -> run.begun(node));
        } else if (answer instanceof Answer.Refused refused) {
            run.addResults(node, sameResult(node, CheckState.UNSUPPORTED, refused.message()));
        }
    }

    private void missed(String node, String why) {
        run.stopWaiting(
                node,
                run.hasBegun(node)
                        ? sameResult(
                                node, CheckState.UNKNOWN, "it started the checks, but did not report a result in time")
                        : sameResult(node, CheckState.NOT_REACHED, why + later));
    }

    private List<CheckResult> sameResult(String node, CheckState state, String why) {
        return CheckDefinition.readFor(node, batch.checks()).stream()
                .map(check -> CheckResult.of(node, check.name(), state, why))
                .toList();
    }

    /** Stores the request for nodes that could not be reached. The record is deleted when its lease expires. */
    private void store() {
        if (terms.lifetime().isZero()) {
            return;
        }
        var write = new KvWrite.All(List.of(
                new KvWrite.Grant(terms.validity()),
                new KvWrite.Set(
                        CheckBatch.RECORDS.key(batch.id()), CheckBatch.RECORDS.write(batch), KvWrite.NEW_LEASE)));
        context.store().submit(new Command.Write(write), WRITE_TIMEOUT, outcome -> {});
    }
}
