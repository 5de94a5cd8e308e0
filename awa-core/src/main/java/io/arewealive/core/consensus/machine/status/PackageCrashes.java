package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.state.EventLog;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reports failover packages that crash repeatedly, even though they are running whenever a monitoring system polls.
 * Called from the node's loop only.
 */
final class PackageCrashes {
    private static final Set<String> FAILED = Set.of("failing", "failed");
    private static final Set<String> RUNNING = Set.of("running", "degraded");

    /** For each package that is currently running, the series of its failures after a successful start. */
    private final Map<String, FailureSeries> crashes = new TreeMap<>();

    private long evaluatedEvent;

    void addTo(List<Problem> found, EventLog events, Instant now) {
        if (events.lastNumber() != evaluatedEvent) {
            evaluate(events.after(0));
            evaluatedEvent = events.lastNumber();
        }
        crashes.forEach((name, series) -> {
            if (series.areTooMany(now)) {
                found.add(new Problem(
                        ProblemCode.PACKAGE_FAILED,
                        Severity.WARNING,
                        SubjectKind.PACKAGE.of(name),
                        "it has crashed " + series.count() + " times, each within " + FailureSeries.GAP.toMinutes()
                                + " minutes of the previous one",
                        "see its events and its log; this warning is resolved when the package is stable"));
            }
        });
    }

    private void evaluate(List<Event> events) {
        crashes.clear();
        Map<String, String> states = new HashMap<>();
        for (Event event : events) {
            if (event.type() == EventType.PACKAGE) {
                String previous = states.getOrDefault(event.subject(), "");
                String state = event.details().getOrDefault("state", previous);
                states.put(event.subject(), state);
                if (RUNNING.contains(previous) && FAILED.contains(state)) {
                    crashes.put(
                            event.subject(),
                            crashes.getOrDefault(event.subject(), FailureSeries.NONE)
                                    .with(event.time()));
                }
            }
        }
        // Keep only the running packages, because the other states are reported by their own problems.
        crashes.keySet().removeIf(name -> !"running".equals(states.get(name)));
    }
}
