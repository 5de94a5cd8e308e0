package io.arewealive.core.alerts.rules;

import static io.arewealive.status.Severity.CRITICAL;
import static io.arewealive.status.Severity.INFO;
import static io.arewealive.status.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlertTrackerTest {
    private static final Duration HOLD = Duration.ofSeconds(5);

    private AlertTracker tracker = new AlertTracker(any -> true, 3, Duration.ZERO);
    private List<Report> open = List.of();
    private List<Report> held = List.of();
    private boolean isAnnounced = true;
    private long second;

    /** Reports these problems once in each of so many seconds, and returns the transitions. */
    private List<String> run(long seconds, Problem... problems) {
        List<String> transitions = new ArrayList<>();
        for (long end = second + seconds; second < end; second++) {
            var now = new ObservedProblems(
                    List.of(problems), HOLD, second * 1_000_000_000, Instant.ofEpochSecond(second));
            Changes changes = tracker.step(now, held, open, any -> isAnnounced);
            changes.cleared().forEach((key, why) -> transitions.add(Words.of(why) + " " + key.subject()));
            changes.raised()
                    .forEach(each -> transitions.add(
                            Words.of(each.severity()) + " " + each.problem().subject()));
            open = changes.applyTo(open);
        }
        return transitions;
    }

    private static Problem problem(ProblemCode code, Severity severity, String subject) {
        return new Problem(code, severity, subject, "it is broken", "mend it");
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(ProblemCode.class)
    void everyCodeIsRaisedOnceAfterItsHoldAndClearedOnce(ProblemCode code) {
        AlertPolicy.Hold hold = AlertPolicy.of(code).hold();
        Problem problem = problem(code, WARNING, "x");
        int expected = hold == AlertPolicy.Hold.NEVER ? 0 : 1;

        assertEquals(List.of(), run(hold.with(HOLD).toSeconds(), problem));
        assertEquals(expected, run(1, problem).size());
        assertEquals(List.of(), run(1_000, problem));
        assertEquals(List.of(), run(AlertTracker.SETTLE.toSeconds()));
        assertEquals(expected, run(1).size());
        assertEquals(List.of(), open);
        assertEquals(List.of(), run(1_000, problem(code, INFO, "x")));
    }

    @Test
    void jobThatFailsThroughoutAClusterWindowIsMutedAndAlertsAgain() {
        Problem failed = problem(ProblemCode.JOB_FAILED, WARNING, "schedule a");
        Problem muted = problem(ProblemCode.JOB_FAILED, INFO, "schedule a");

        assertEquals(List.of("warning schedule a"), run(10, failed));
        assertEquals(List.of("muted schedule a"), run(100, muted, problem(ProblemCode.MAINTENANCE, INFO, "cluster")));
        assertEquals(List.of("warning schedule a"), run(10, failed));
    }

    @Test
    void leaderTaskThatWorksAgainIsResolved() {
        run(10, problem(ProblemCode.LEADER_TASK_FAILED, WARNING, "leadership a"));

        assertEquals(
                List.of("ended leadership a"), run(10, problem(ProblemCode.LEADER_TASK_FAILED, INFO, "leadership a")));
    }

    @Test
    void failuresOfWhatFlapsAreOneAlertUnlessOneLasts() {
        Problem flapping = problem(ProblemCode.SERVICE_FLAPPING, WARNING, "a");
        Problem down = problem(ProblemCode.SERVICE_DOWN, CRITICAL, "a");

        assertEquals(List.of("warning a"), run(100, flapping, down));
        assertEquals(List.of("critical a"), run(30, flapping, down));
    }

    @Test
    void lostNodeWaitsForItsOwnEventForALimitedTime() {
        Problem offline = problem(ProblemCode.NODE_OFFLINE, CRITICAL, "a");
        isAnnounced = false;

        assertEquals(List.of(), run(125, offline));
        assertEquals(List.of("critical a"), run(1, offline));
    }

    @Test
    void packageWhoseStartsKeepFailingIsOneAlert() {
        Problem waiting = problem(ProblemCode.PACKAGE_NOT_RUNNING, CRITICAL, "package db");
        Problem starting = problem(ProblemCode.PACKAGE_FAILED, WARNING, "package db");

        assertEquals(List.of("critical package db"), run(60, waiting));
        assertEquals(List.of(), run(30, starting));
        assertEquals(List.of(), run(60, waiting));
    }

    @Test
    void holdBeginsAgainAfterAnInterruption() {
        Problem offline = problem(ProblemCode.NODE_OFFLINE, CRITICAL, "a");
        run(4, offline);
        run(1);

        assertEquals(List.of(), run(5, offline));
        assertEquals(List.of("critical a"), run(1, offline));
        assertEquals(Instant.ofEpochSecond(5), open.get(0).since());
    }

    @Test
    void shortAbsenceIsNoRecovery() {
        Problem failed = problem(ProblemCode.JOB_FAILED, WARNING, "j");
        run(10, failed);

        for (int i = 0; i < 3; i++) {
            assertEquals(List.of(), run(4));
            assertEquals(List.of(), run(1, failed));
        }
    }

    @Test
    void crashIsOneAlertThroughAllItsCodes() {
        assertEquals(List.of(), run(1, problem(ProblemCode.NODE_SUSPECT, WARNING, "a")));
        assertEquals(List.of(), run(3, problem(ProblemCode.NODE_OFFLINE, WARNING, "a")));
        assertEquals(List.of("warning a"), run(3, problem(ProblemCode.INSTANCE_LOST, WARNING, "a")));
        assertEquals(List.of(), run(60, problem(ProblemCode.NODE_NEVER_HEARD, WARNING, "a")));
        assertEquals(List.of("ended a"), run(60));
    }

    @Test
    void plannedStopDoesNotCountTowardsTheHold() {
        run(60, problem(ProblemCode.NODE_LEFT, WARNING, "a"));

        assertEquals(List.of(), run(2, problem(ProblemCode.NODE_OFFLINE, CRITICAL, "a")));
    }

    @Test
    void endNamesItsReason() {
        run(10, problem(ProblemCode.JOB_FAILED, WARNING, "j"), problem(ProblemCode.SERVICE_DOWN, CRITICAL, "s"));

        assertEquals(
                List.of("muted s", "paused j"),
                run(10, problem(ProblemCode.JOB_PAUSED, INFO, "j"), problem(ProblemCode.SERVICE_DOWN, INFO, "s")));
    }

    @Test
    void warningBecomesCriticalAfterTheHoldAndStaysSo() {
        Problem warning = problem(ProblemCode.SERVICE_DOWN, WARNING, "s");
        Problem critical = problem(ProblemCode.SERVICE_DOWN, CRITICAL, "s");
        run(60, warning);

        assertEquals(List.of(), run(5, critical));
        assertEquals(List.of("escalated s", "critical s"), run(1, critical));
        assertEquals(List.of(), run(60, warning));
    }

    @Test
    void incompleteStatusClearsNothing() {
        run(10, problem(ProblemCode.JOB_FAILED, WARNING, "j"), problem(ProblemCode.SERVICE_DOWN, WARNING, "s"));

        assertEquals(List.of("critical n"), run(60, problem(ProblemCode.STATUS_INCOMPLETE, CRITICAL, "n")));
        assertEquals(
                List.of("ended n", "ended j", "warning services"),
                run(60, problem(ProblemCode.MORE_PROBLEMS, WARNING, "services")));
    }

    @Test
    void firstObservationsAfterBlindnessChangeNothing() {
        Problem first = problem(ProblemCode.NODE_OFFLINE, CRITICAL, "a");
        Problem other = problem(ProblemCode.NODE_OFFLINE, CRITICAL, "b");
        run(10, first);
        run(2, other);
        tracker.cannotTell();
        second += 100;

        assertEquals(List.of(), run(5, other));
        assertEquals(List.of("ended a", "critical b"), run(1, other));
    }

    @Test
    void newProcessKeepsWhatThePreviousOneHasReported() {
        run(10, problem(ProblemCode.HOOK_FAILED, WARNING, "h"));
        tracker = new AlertTracker(any -> true, 3, Duration.ofSeconds(30));

        assertEquals(List.of(), run(30));
        assertEquals(List.of("ended h"), run(1));
    }

    @Test
    void reportsOfSeveralNodesAreOneAlertUntilTheLastEnds() {
        var database = new Report(problem(ProblemCode.DATABASE_UNAVAILABLE, WARNING, "discovery"), Instant.EPOCH);
        var tieBreaker = new Report(problem(ProblemCode.TIE_BREAKER_UNAVAILABLE, WARNING, "witness"), Instant.EPOCH);
        run(10);

        held = List.of(database, database, tieBreaker);
        assertEquals(List.of("warning discovery"), run(1));
        held = List.of(tieBreaker);
        assertEquals(List.of(), run(60));
        held = List.of();
        assertEquals(1, run(60).size());
    }

    @Test
    void problemsBeyondTheLimitAreOneSummaryWithTheirHighestSeverity() {
        List<Problem> problems = new ArrayList<>(IntStream.range(0, 5)
                .mapToObj(i -> problem(ProblemCode.JOB_FAILED, WARNING, "j" + i))
                .toList());
        assertEquals(
                List.of("warning j0", "warning j1", "warning j2", "warning alerts"),
                run(60, problems.toArray(Problem[]::new)));

        problems.add(problem(ProblemCode.NODE_OFFLINE, CRITICAL, "a"));
        assertEquals(List.of("escalated alerts", "critical alerts"), run(60, problems.toArray(Problem[]::new)));

        assertEquals(
                List.of("ended j0", "ended j1", "ended j2", "critical a", "warning j3", "warning j4", "ended alerts"),
                run(60, problems.subList(3, 6).toArray(Problem[]::new)));
    }
}
