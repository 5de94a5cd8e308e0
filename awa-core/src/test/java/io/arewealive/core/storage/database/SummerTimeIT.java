package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.ChangeHash;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process in a time zone with daylight saving time: one hour in autumn occurs twice, and one hour in spring does not exist. */
class SummerTimeIT {

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "Australia/Lord_Howe"})
    @Tag("long")
    void storesTimesOfTheRepeatedHourCorrectly(String zone) throws Exception {
        assertEquals("sound", writeAndRead("jdbc:h2:mem:summer;DB_CLOSE_DELAY=-1", zone));
    }

    /** Returns what a process in this time zone reads after it has written to the database. */
    static String writeAndRead(String url, String zone) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.timezone=" + zone,
                        "-cp",
                        System.getProperty("java.class.path"),
                        SummerTimeIT.class.getName(),
                        url)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            return out.lines()
                    .filter(line -> line.startsWith("sound") || line.startsWith("bad"))
                    .findFirst()
                    .orElse("nothing");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Writes events for the hours around both clock changes of a year, and then verifies the tables. */
    public static void main(String[] arguments) throws SQLException {
        var place = new StorePlace.Host(Sources.of(arguments[0]), "summer_", "this node", () -> Instant.EPOCH);
        var rules = ZoneId.systemDefault().getRules();
        var first = rules.nextTransition(Instant.parse("2026-01-01T00:00:00.123Z"));
        var second = rules.nextTransition(first.getInstant());
        List<Event> events = LongStream.range(0, 48)
                .mapToObj(i -> new Event(
                        EventStream.LOCAL,
                        i + 1,
                        (i < 24 ? first : second)
                                .getInstant()
                                .plus(Duration.ofMinutes(15).multipliedBy(i % 24 - 12)),
                        EventType.DEGRADED,
                        Severity.INFO,
                        "",
                        "",
                        Map.of()))
                .toList();
        try (TableStore store = TableStores.at(place)) {
            store.open();
            store.write(new StoreBatch(10, 0, ChangeHash.EMPTY, 0, List.of(), events));
            StoreState state = store.open();
            System.out.println(state instanceof StoreState.Sound ? "sound" : "bad: " + state);
        }
    }
}
