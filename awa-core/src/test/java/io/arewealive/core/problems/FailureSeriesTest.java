package io.arewealive.core.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureSeriesTest {
    @Test
    void seriesIsAProblemFromItsThirdFailureUntilTenMinutesAfterTheLast() {
        FailureSeries series = FailureSeries.NONE;
        List<Integer> tooMany = new ArrayList<>();
        for (int minute = 0; minute <= 60; minute++) {
            Instant now = Instant.EPOCH.plus(Duration.ofMinutes(minute));
            if (List.of(0, 15, 24, 30, 55).contains(minute)) {
                series = series.with(now);
            }
            if (series.areTooMany(now)) {
                tooMany.add(minute);
            }
        }

        assertEquals(IntStream.range(30, 40).boxed().toList(), tooMany);
    }
}
