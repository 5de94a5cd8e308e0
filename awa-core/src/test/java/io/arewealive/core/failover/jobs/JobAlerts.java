package io.arewealive.core.failover.jobs;

import io.arewealive.core.alerts.rules.AlertEvents;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.AlertTracker;
import io.arewealive.core.alerts.rules.EventCorrelator;
import io.arewealive.core.alerts.rules.ObservedProblems;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Wording;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The real rules of alerts, applied to the problems of jobs. */
final class JobAlerts {
    /** The default hold, which is also the time until an alert is cleared, and a little more. */
    static final long HOLD_MILLIS = 5_500;

    private final AlertTracker tracker = new AlertTracker(any -> true, 100, Duration.ZERO);
    private final List<String> states = new ArrayList<>();
    private AlertLog log = AlertLog.EMPTY;

    void observe(JobSection jobs, RecordSnapshot records, boolean hasQuorum, Instant now) {
        if (!hasQuorum) {
            tracker.cannotTell();
            return;
        }
        List<Problem> problems = JobProblems.of(jobs, records, new LostJobs(List::of), Wording.COMMANDS);
        var observation = new ObservedProblems(problems, Duration.ofSeconds(5), now.toEpochMilli() * 1_000_000, now);
        long last = log.last();
        log = log.with(tracker.step(observation, List.of(), log.openReports(), any -> true), now);
        log.after(last).stream()
                .map(alert -> AlertEvents.of(alert, new EventCorrelator(List.of()), jobs.jobs()))
                .forEach(event -> states.add(
                        event.severity() == Severity.INFO
                                ? "over"
                                : event.details().get("state")));
    }

    /** Returns the states in the events of alerts, and their ends. */
    List<String> states() {
        return List.copyOf(states);
    }
}
