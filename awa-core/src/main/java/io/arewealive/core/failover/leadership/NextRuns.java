package io.arewealive.core.failover.leadership;

import io.arewealive.failover.ScheduleStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds the next due time to the last runs of jobs. Each is computed once for a run, because parsing cron expressions is slow. Thread-safe. */
public final class NextRuns {

    private volatile Map<LastDue, Optional<Instant>> known = Map.of();

    private record LastDue(String schedule, Instant time) {

        Optional<Instant> next() {
            try {
                return ScheduleTimes.parse(schedule).flatMap(times -> times.after(time));
            } catch (RuntimeException e) { // the stored schedule or time is beyond the calendar
                return Optional.empty();
            }
        }
    }

    /** Returns the runs with the due times that follow them. */
    public List<ScheduleStatus> addTo(List<ScheduleStatus> runs) {
        Map<LastDue, Optional<Instant>> before = known;
        Map<LastDue, Optional<Instant>> now = new HashMap<>();
        List<ScheduleStatus> completed = runs.stream()
                .map(run -> run.withNext(now.computeIfAbsent(
                        new LastDue(run.schedule(), run.due()),
                        last -> Optional.ofNullable(before.get(last)).orElseGet(last::next))))
                .toList();
        known = now;
        return completed;
    }
}
