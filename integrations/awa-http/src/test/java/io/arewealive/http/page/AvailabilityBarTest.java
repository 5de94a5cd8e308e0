package io.arewealive.http.page;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.http.ExampleCluster;
import io.arewealive.internal.history.History;
import io.arewealive.internal.history.NodeHistory;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityBarTest {

    private final ExampleCluster cluster = new ExampleCluster(1);

    @ParameterizedTest
    @CsvSource({"1, UUDUU", "1800, UUDUU", "1801, UUDDU"})
    void marksEveryCellThatAnOutageTouches(int seconds, String expected) {
        cluster.advance(Duration.ofHours(1))
                .outage("db-1", Duration.ofSeconds(seconds), "")
                .advance(Duration.ofMinutes(70).minusSeconds(seconds));

        assertEquals("?".repeat(43) + expected, cells());
    }

    @ParameterizedTest
    @CsvSource({"2, UUU", "90, UUU", "91, U?U", "2400, U??"})
    void showsUnobservedTimeAsUnknown(int seconds, String expected) {
        Instant from = cluster.advance(Duration.ofMinutes(30)).now();
        cluster.advance(Duration.ofMinutes(45))
                .record(
                        EventType.QUORUM,
                        Severity.INFO,
                        "",
                        Map.of(
                                "from",
                                from.toString(),
                                "to",
                                from.plusSeconds(seconds).toString()));

        assertEquals("?".repeat(45) + expected, cells());
    }

    @Test
    void neverRoundsAnOutageAway() {
        cluster.advance(Duration.ofDays(80))
                .outage("db-1", Duration.ofSeconds(1), "")
                .advance(Duration.ofDays(2));

        String bar = AvailabilityBar.DAYS
                .render(history(AvailabilityBar.DAYS), cluster.now())
                .toString();

        assertTrue(bar.contains("99.99 %") && bar.contains("<path class=\"bad\" d=\"M87 10v-5H88V10z\">"), bar);
    }

    private NodeHistory history(AvailabilityBar bar) {
        return History.of(
                        bar.start(cluster.now()),
                        cluster.now(),
                        cluster.awa().events().since(EventStream.CLUSTER, 0, 100),
                        cluster.status().nodes(),
                        Optional.empty())
                .nodes()
                .get(0);
    }

    private String cells() {
        return AvailabilityBar.HOURS.cells(history(AvailabilityBar.HOURS), cluster.now()).stream()
                .map(cell ->
                        cell == AvailabilityBar.Cell.UNKNOWN ? "?" : cell.name().substring(0, 1))
                .collect(joining());
    }
}
