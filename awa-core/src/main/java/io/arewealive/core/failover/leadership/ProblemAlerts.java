package io.arewealive.core.failover.leadership;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Publishes one event for each problem that only this node knows. A node without a quorum does so later, even if the problem is over. Thread-safe. */
public final class ProblemAlerts {
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_UNPUBLISHED = 256;

    /** An event needs a write. This condition always holds, because no leadership has that name. */
    private static final KvWrite NO_CHANGE = new KvWrite.RequireRevision(LeadershipRecords.HOLDERS.key("-"), 0);

    private final ControllerContext context;
    private final Map<String, Problem> unpublished = new BoundedMap<>(MAX_UNPUBLISHED);
    private final Set<String> failing = new HashSet<>();

    public ProblemAlerts(ControllerContext context) {
        this.context = context;
    }

    /** Takes the current problems. Each subject has one event until it has been absent. */
    public synchronized void update(List<Problem> problems) {
        failing.retainAll(problems.stream().map(Problem::subject).toList());
        for (Problem problem : problems) {
            if (failing.add(problem.subject())) {
                keep(problem);
            }
        }
        ClusterStatus status = context.snapshot().get().status();
        if (status.quorum()) {
            List<Problem> due = List.copyOf(unpublished.values());
            unpublished.clear();
            due.forEach(problem -> publish(problem, status.viewer()));
        }
    }

    private synchronized void keep(Problem problem) {
        unpublished.put(problem.subject(), problem);
    }

    private void publish(Problem problem, String node) {
        var event = new ClusterEventDraft(
                EventType.DEGRADED,
                problem.severity(),
                node,
                problem.subject() + " on " + node + ": " + problem.message(),
                Map.of("problem", problem.message()));
        publish(context, event, outcome -> {
            if (!outcome.isDone() && !(outcome instanceof Outcome.Refused)) {
                keep(problem);
            }
        });
    }

    /** Publishes one event, and returns immediately. */
    public static void publish(ControllerContext context, ClusterEventDraft event, Consumer<Outcome> then) {
        context.store().submit(new Change(List.of(NO_CHANGE), List.of(event)).firstTransaction(), WRITE_TIMEOUT, then);
    }
}
