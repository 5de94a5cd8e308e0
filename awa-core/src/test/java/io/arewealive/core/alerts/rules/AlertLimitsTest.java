package io.arewealive.core.alerts.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertLimitsTest {

    private static Report report(String subject, String text) {
        return Report.of(new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, subject, text, text), Instant.EPOCH);
    }

    private static List<Report> reports(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> report("p" + number, ""))
                .toList();
    }

    private static Map<AlertKey, EndReason> ends(List<Report> reports) {
        return reports.stream().collect(Collectors.toMap(Report::key, any -> EndReason.ESCALATED));
    }

    @Test
    void textsAreCutAfterFiveHundredCharacters() {
        assertEquals("x".repeat(500), report("it", "x".repeat(500)).problem().message());
        assertEquals(report("it", "x".repeat(499) + "…"), report("it", "x".repeat(501)));
    }

    @Test
    void limitedBatchRaisesNoAlertWhosePredecessorStaysOpen() {
        Changes first = new Changes(ends(reports(20)), reports(20)).limitedTo(7);
        assertEquals(3, first.cleared().size());
        assertEquals(first.cleared(), ends(first.raised()));
    }

    @Test
    void logKeepsTheLatestTwoHundredClearedAlertsAndAllOpenOnes() {
        AlertLog log = AlertLog.EMPTY
                .with(new Changes(Map.of(), reports(203)), Instant.EPOCH)
                .with(new Changes(ends(reports(202)), List.of()), Instant.EPOCH);
        assertEquals(log.alerts().subList(2, 203), log.pruned(0, Instant.EPOCH).alerts());
        assertEquals(log.open(), log.pruned(log.last(), Instant.EPOCH).alerts());
        assertEquals(log.open(), log.pruned(0, Instant.EPOCH.minusSeconds(901)).alerts(), "the clock was set back");
    }

    @ParameterizedTest
    @CsvSource({"4, true", "5, false", "6, false", "7, true"})
    void positionOutsideOfTheLogIsAGap(long number, boolean isGap) {
        var backlog = new AlertBacklog(new AlertLog(6, 5, List.of()), 1, Severity.WARNING);
        assertEquals(
                isGap,
                backlog.next(new Position(1, number), 10, Instant.EPOCH, Instant.EPOCH)
                        .isPresent());
    }
}
