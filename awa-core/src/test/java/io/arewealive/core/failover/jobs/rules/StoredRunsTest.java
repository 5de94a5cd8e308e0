package io.arewealive.core.failover.jobs.rules;

import static io.arewealive.core.failover.jobs.rules.StoredRuns.DEFINITION;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.DUE;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.HOURLY;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.OTHER;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.SELF;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.entry;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.job;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.running;
import static io.arewealive.core.failover.jobs.rules.StoredRuns.snapshot;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node concludes from the records of another one. */
class StoredRunsTest {
    private static final long SECOND = 1_000_000_000;

    private final ScheduledRun run = running(OTHER, HOURLY.text());
    private final JobSnapshot online = snapshot(NodeState.ONLINE, List.of());
    private final Agenda agenda = new Agenda();
    private final AbandonedRuns abandoned = new AbandonedRuns(1, agenda, new WriteLimit(new PendingWrites(agenda)));

    @ParameterizedTest
    @CsvSource({"1, 0, true", "2, 0, false", "1, 3600, false"})
    void endOfAProcessEndsOnlyTheRunOfItsLease(long start, int earlier, boolean ends) {
        abandoned.processEnded("proof");
        var lease = new RunLease(7, Optional.of(new RunLease.Holder(OTHER, start, DUE.minusSeconds(earlier), "proof")));

        assertEquals(
                ends,
                abandoned.decide(entry(run, Optional.of(lease)), online, 0).isPresent());
    }

    @Test
    void endOfAnAbandonedRunIsWrittenAgainEachSecond() {
        List<Long> written = Stream.of(10L, 14L, 18L, 20L, 24L)
                .filter(tenths -> abandoned
                        .decide(entry(run, Optional.empty()), online, tenths * SECOND / 10)
                        .isPresent())
                .toList();

        assertEquals(List.of(10L, 20L), written);
    }

    @Test
    void runIsNotRepeatedBeforeItIsLost() {
        assertEquals(Optional.empty(), entry(run, Optional.empty()).next(Optional.empty(), Instant.MIN, DUE));
        assertTrue(entry(run.lost(), Optional.empty())
                .next(Optional.empty(), Instant.MIN, DUE)
                .isPresent());
        assertTrue(run.lost().problem().orElseThrow().endsWith("attempt 2 follows"));
    }

    @Test
    void requestOfAnOperatorLastsUntilItsOwnRun() {
        Optional<Instant> later = Optional.of(DUE.plusSeconds(1));

        assertEquals(
                later, StoredJob.of(DEFINITION).withRequest(later).after(run).requested());
        assertEquals(
                Optional.empty(),
                StoredJob.of(DEFINITION)
                        .withRequest(Optional.of(DUE))
                        .after(run)
                        .requested());
    }

    @Test
    void newScheduleDoesNotMakeUpForTheTimeOfTheFormerOne() {
        var entry = new JobEntry(
                "report",
                Optional.of(StoredJob.of(DEFINITION).withDefinition(DEFINITION, Optional.of(Instant.EPOCH))),
                1,
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.of(HOURLY));

        assertEquals(Instant.EPOCH, entry.doneUntil(HOURLY, DUE));
        assertEquals(DUE, entry.doneUntil(DueTimes.of(Schedule.every(Duration.ofMinutes(1)), JobOptions.DEFAULT), DUE));
    }

    @Test
    void unreadableRunIsNotTakenForAMissingOne() {
        assertFalse(new JobEntry("report", Optional.empty(), 0, Optional.empty(), 2, Optional.empty(), Optional.empty())
                .isReadable());
    }

    @Test
    void nodeThatHasLeftNoLongerHasTheJob() {
        assertEquals(List.of("self"), snapshot(NodeState.LEFT, List.of()).nodesOf(entry(run, Optional.empty())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"same schedule", "own run", "earlier run", "offline"})
    void conflictOfSchedulesEndsWithItsCause(String change) {
        var conflicts = new ScheduleConflicts();
        conflicts.update(job(Instant.EPOCH), entry(running(OTHER, "daily"), Optional.empty()), online);
        assertEquals(Set.of("report"), conflicts.byJob().keySet());

        conflicts.update(
                job(change.equals("earlier run") ? DUE : Instant.EPOCH),
                entry(
                        change.equals("same schedule")
                                ? run
                                : running(change.equals("own run") ? SELF : OTHER, "daily"),
                        Optional.empty()),
                change.equals("offline") ? snapshot(NodeState.OFFLINE, List.of()) : online);

        assertEquals(Map.of(), conflicts.byJob());
    }

    @ParameterizedTest
    @CsvSource({"3600, 0, 40", "3600, 2000, 1040", "1, 2000, 500"})
    void secondNodeGetsItsTurnBeforeTheNextDueTime(int seconds, int simultaneous, long millis) {
        DueTimes times = DueTimes.of(Schedule.every(Duration.ofSeconds(seconds)), JobOptions.DEFAULT);

        Set<Long> delays = Stream.iterate(DUE, times::after)
                .limit(20)
                .map(due -> ClaimOrder.delay(
                                entry(run, Optional.empty()),
                                times,
                                new NextRun(due, due, Attempt.FIRST),
                                online,
                                simultaneous)
                        .toMillis())
                .collect(Collectors.toSet());

        assertEquals(Set.of(0L, millis), delays);
    }
}
