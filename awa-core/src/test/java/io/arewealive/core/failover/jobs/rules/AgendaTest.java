package io.arewealive.core.failover.jobs.rules;

import static io.arewealive.core.failover.jobs.rules.StoredRuns.DUE;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.job;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.snapshot;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that is missing from the agenda stands still, and one too many costs time with each evaluation. */
class AgendaTest {
    private static final long SECOND = 1_000_000_000;

    private final Agenda agenda = new Agenda();
    private final ScheduledJob report = job(DUE);
    private JobSnapshot snapshot = snapshot(NodeState.ONLINE, List.of());

    private Set<String> take(long nanos, Instant wall) {
        Set<String> due = agenda.take(snapshot, Map.of("report", report), nanos, wall);
        due.forEach(agenda::cancel);
        agenda.evaluated();
        return due;
    }

    @Test
    void allJobsAreDueOnlyAfterAChangeOfClusterOrClock() {
        assertEquals(Set.of("report"), take(0, DUE));
        assertEquals(Set.of(), take(0, DUE));
        assertEquals(Set.of("report"), take(0, DUE.minusSeconds(1)));
        snapshot = snapshot(NodeState.OFFLINE, List.of());
        assertEquals(Set.of("report"), take(0, DUE));
    }

    @Test
    void earliestTimeOfAJobCountsOnce() {
        take(0, DUE);
        List.of(5L, 3L, 4L).forEach(seconds -> agenda.addAt("report", seconds * SECOND));

        assertEquals(Set.of("report"), take(3 * SECOND, DUE));
        assertEquals(Long.MAX_VALUE, agenda.deadlineNanos(3 * SECOND, DUE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void burstOfWritesIsReadLaterExceptForOwnClaims(boolean isClaimed) {
        take(0, DUE);
        if (isClaimed) {
            report.claimed(0, 0, new RunTiming(Duration.ofSeconds(3)));
        }
        snapshot = snapshot(
                NodeState.ONLINE,
                IntStream.range(0, 16)
                        .mapToObj(number -> number == 0 ? "report" : "job-" + number)
                        .toList());

        assertEquals(isClaimed ? Set.of("report") : Set.of(), take(0, DUE));
        assertEquals(Set.of(), take(1, DUE));
        assertEquals(isClaimed ? 15 : 16, take(SECOND, DUE).size());
    }
}
