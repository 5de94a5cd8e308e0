package io.arewealive.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsoTimesTest {

    @Test
    void agreesWithTheJdkOnTimesAndOnDamagedTexts() {
        var random = new Random(1);
        List<ChronoUnit> units =
                List.of(ChronoUnit.NANOS, ChronoUnit.MICROS, ChronoUnit.MILLIS, ChronoUnit.SECONDS, ChronoUnit.MINUTES);
        for (int i = 0; i < 5_000; i++) {
            Instant time = Instant.ofEpochSecond(
                            random.nextLong() >> random.nextInt(22, 36), random.nextInt(1_000_000_000))
                    .truncatedTo(units.get(i % units.size()));
            int at = random.nextInt(time.toString().length());
            String other = List.of("", "0", "3", "9", "60", "Z", ".", "-", "t").get(random.nextInt(9));

            assertEquals(time.toString(), IsoTimes.format(time));
            assertEquals(time, IsoTimes.parse(time.toString()));
            parsesLikeTheJdk(new StringBuilder(time.toString())
                    .replace(at, at + 1, other)
                    .toString());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "2026-12-31T23:59:60Z",
                "2026-12-31T24:00:00Z",
                "2026-02-30T00:00:00Z",
                "2026-01-01T00:00:00.Z",
                "2026-01-01T00:00:00+01:00"
            })
    void parsesLikeTheJdk(String text) {
        assertEquals(parsed(Instant::parse, text), parsed(IsoTimes::parse, text), text);
    }

    private static Optional<Instant> parsed(Function<String, Instant> parser, String text) {
        try {
            return Optional.of(parser.apply(text));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
