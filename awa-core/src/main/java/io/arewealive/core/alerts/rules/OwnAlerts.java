package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides which node-local problems this node stores, so that the alert writer can raise alerts for them. Not
 * thread-safe.
 */
public final class OwnAlerts {
    private static final int MAX_OPEN = 16;
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private final AlertTracker tracker = new AlertTracker(AlertPolicy::isOfNode, MAX_OPEN, WARM_UP);

    /**
     * The problems without a hold time that occurred while this node could not write. Such a problem should have raised
     * an alert immediately. It is therefore stored later, even if it is resolved before the node has a quorum again.
     */
    private final Map<AlertKey, Problem> unstored = new LinkedHashMap<>();

    /** Remembers the problems that must be stored later. Called while this node cannot write to the store. */
    public void cannotStore(ObservedProblems now) {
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

    /** Evaluates the current problems, and returns the reports that this node should have in the store. */
    public List<Report> step(ObservedProblems now, List<Report> stored) {
        stored.forEach(each -> unstored.remove(each.key()));
        if (stored.size() >= MAX_OPEN) {
            unstored.clear();
        }
        List<Problem> problems = Stream.concat(now.problems().stream(), unstored.values().stream())
                .toList();
        return tracker.step(
                        new ObservedProblems(problems, now.notifyHold(), now.nanos(), now.time()),
                        List.of(),
                        stored,
                        any -> true)
                .applyTo(stored);
    }
}
