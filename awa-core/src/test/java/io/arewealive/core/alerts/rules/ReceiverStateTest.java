package io.arewealive.core.alerts.rules;

import static io.arewealive.status.Severity.CRITICAL;
import static io.arewealive.status.Severity.WARNING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverStateTest {
    private ReceiverState state = new ReceiverState(WARNING, 0);
    private AlertLog log = AlertLog.EMPTY;
    private AlertLog direct = AlertLog.EMPTY;
    private Position stored = new Position(1, 0);
    private Severity minimum = WARNING;
    private long epoch = 1;
    private Set<String> falseAlarms = Set.of();
    private SendResult.Status failure = SendResult.Status.FAILED;
    private int rank;
    private boolean isDown;
    private int attempts;
    private long second;

    /** Returns what the receiver accepts in so many seconds. */
    private List<String> run(long seconds) {
        List<String> accepted = new ArrayList<>();
        for (long end = second + seconds; second < end; second++) {
            log = log.pruned(0, time());
            Optional<Notice> notice = state.next(
                    new DirectDelivery.Input(direct, rank == 0, Set.of(), falseAlarms),
                    Optional.of(new ReceiverState.Stored(backlog(), stored, rank)),
                    nanos(),
                    time());
            attempts += notice.isPresent() ? 1 : 0;
            if (notice.isPresent() && isDown) {
                state.completed(new SendResult(failure, "it is down"), nanos());
            } else if (notice.isPresent()) {
                accepted.add(describe(notice.get()));
                state.completed(SendResult.DELIVERED, nanos());
            }
            stored = state.unstored(stored).orElse(stored);
        }
        return accepted;
    }

    private static String describe(Notice notice) {
        if (notice instanceof Notice.Summary summary) {
            return (summary.isComplete() ? summary.transitions().size() + " changes, " : "gap, ")
                    + summary.open().size() + " open";
        }
        Alert alert = ((Notice.Transition) notice).alert();
        return (alert.isOpen() ? "+" : "-") + alert.report().problem().subject();
    }

    private Backlog backlog() {
        return new AlertBacklog(log, epoch, minimum);
    }

    private long nanos() {
        return second * 1_000_000_000;
    }

    private Instant time() {
        return Instant.ofEpochSecond(second);
    }

    private AlertLog raised(AlertLog before, String subject, Severity severity) {
        var report = new Report(new Problem(ProblemCode.SERVICE_DOWN, severity, subject, "down", "start it"), time());
        return before.with(new Changes(Map.of(), List.of(report)), time());
    }

    private AlertLog cleared(AlertLog before, String subject) {
        return before.with(
                new Changes(Map.of(new AlertKey(ProblemCode.SERVICE_DOWN, subject), EndReason.ENDED), List.of()),
                time());
    }

    @Test
    void backlogArrivesInOrder() {
        isDown = true;
        log = raised(cleared(raised(log, "a", WARNING), "a"), "b", WARNING);
        run(14 * 60);
        assertEquals(Optional.of("it is down"), state.failure(nanos()));
        assertEquals(32, attempts, "the pause grows to 30 s");

        isDown = false;

        assertEquals(List.of("+a", "-a", "+b"), run(40));
        assertEquals(Optional.empty(), state.failure(nanos()));
        assertEquals(new Position(1, 3), stored);
    }

    @Test
    void olderBacklogIsReplacedByTheOpenAlerts() {
        log = raised(log, "a", WARNING);
        run(1);
        isDown = true;
        log = raised(cleared(log, "a"), "b", WARNING);
        run(16 * 60);
        isDown = false;

        assertEquals(List.of("gap, 1 open"), run(60));
    }

    @Test
    void restoreIsFollowedByTheOpenAlertsEvenIfThereAreNone() {
        log = raised(log, "a", WARNING);
        run(5);

        log = AlertLog.EMPTY;
        stored = new Position(1, 0);
        epoch = 2;

        assertEquals(List.of("gap, 0 open"), run(60));
    }

    @Test
    void newReceiverGetsASummaryOnlyIfAlertsAreOpen() {
        log = cleared(raised(log, "a", WARNING), "a");
        stored = backlog().initial();
        assertEquals(List.of(), run(5));

        log = raised(log, "b", WARNING);
        state = new ReceiverState(WARNING, nanos());
        stored = backlog().initial();
        assertEquals(List.of("gap, 1 open"), run(5));
    }

    @Test
    void burstIsOneSummary() {
        IntStream.range(0, 50).forEach(i -> log = raised(log, "s" + i, WARNING));

        assertEquals(List.of("50 changes, 50 open"), run(60));
    }

    @Test
    void steadyStreamIsLimitedToFiveMessagesAMinute() {
        int messages = 0;
        for (int i = 0; i < 600; i++) {
            log = cleared(raised(log, "s", WARNING), "s");
            messages += run(1).size();
        }

        assertEquals(10 + 49, messages);
    }

    @Test
    void receiverOfCriticalAlertsSkipsWarnings() {
        minimum = CRITICAL;
        IntStream.range(0, 50).forEach(i -> log = raised(log, "s" + i, WARNING));
        log = cleared(raised(log, "c", CRITICAL), "s1");

        assertEquals(List.of("+c"), run(5));
        assertEquals(new Position(1, log.last()), stored);
    }

    @Test
    void secondNodeSendsOnlyIfThePositionDoesNotAdvance() {
        rank = 1;
        log = raised(raised(log, "a", WARNING), "b", WARNING);
        assertEquals(List.of(), run(14));

        stored = new Position(1, 1);

        assertEquals(List.of(), run(15));
        assertEquals(List.of("+b"), run(1));
    }

    @Test
    void directAlertIsClearedByTheNodeThatHasRaisedIt() {
        direct = raised(direct, "quorum", CRITICAL);
        assertEquals(List.of("+quorum"), run(5));

        rank = 1;
        direct = cleared(direct, "quorum");
        assertEquals(List.of("-quorum"), run(5));

        direct = raised(direct, "quorum", CRITICAL);
        assertEquals(List.of(), run(60));
        direct = cleared(direct, "quorum");
        assertEquals(List.of(), run(1));
        rank = 0;
        assertEquals(List.of(), run(60));
    }

    @Test
    void directAlertIsTakenOverFromALostNode() {
        rank = 1;
        direct = raised(direct, "quorum", CRITICAL);
        run(60);

        rank = 0;
        direct = cleared(direct, "quorum");

        assertEquals(List.of("+quorum", "-quorum"), run(5));
    }

    @ParameterizedTest
    @CsvSource({"true, FAILED, ''", "true, UNCONFIRMED, +quorum -quorum", "false, FAILED, -quorum"})
    void falseAlarmIsDroppedOnlyIfTheReceiverCannotHaveIt(boolean wasDown, SendResult.Status status, String expected) {
        isDown = wasDown;
        failure = status;
        direct = raised(direct, "quorum", CRITICAL);
        run(5);
        falseAlarms = Set.of(direct.open().get(0).id());
        direct = cleared(direct, "quorum");
        isDown = false;

        assertEquals(expected, String.join(" ", run(60)));
        assertEquals(Optional.empty(), state.failure(nanos()));
    }
}
