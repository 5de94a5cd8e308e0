package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides which of the problems that only this node knows it stores for the others. Not thread-safe. */
public final class OwnAlerts {
    private static final int MAX_OPEN = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private final AlertTracker tracker = new AlertTracker(AlertPolicy::isOfNode, MAX_OPEN, WARM_UP);

    /** A problem without a hold is reported even if it has ended before this node had a quorum again. */
    private final Map<AlertKey, Problem> unstored = new LinkedHashMap<>();

    /** Evaluates the status while this node can store nothing. */
    public void cannotStore(Observation now) {
        tracker.cannotTell();
        for (Problem problem : now.problems()) {
            AlertPolicy policy = AlertPolicy.of(problem.code());
            if (policy.isOfNode()
                    && policy.hold() == AlertPolicy.Hold.NONE
                    && problem.severity() != Severity.INFO
                    && unstored.size() < MAX_OPEN) {
                unstored.put(AlertKey.of(problem), problem);
            }
        }
    }

    /** Evaluates the status, and returns what to store. */
    public List<Report> step(Observation now, List<Report> stored) {
        stored.forEach(each -> unstored.remove(each.key()));
        if (stored.size() >= MAX_OPEN) {
            unstored.clear();
        }
        List<Problem> problems = Stream.concat(now.problems().stream(), unstored.values().stream())
                .toList();
        return tracker.step(
                        new Observation(problems, now.notifyHold(), now.nanos(), now.time()),
                        List.of(),
                        stored,
                        any -> true)
                .applyTo(stored);
    }
}
