package io.arewealive.core.failover.jobs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteLimitTest {
    private final PendingWrites writes = new PendingWrites(new Agenda());
    private final WriteLimit limit = new WriteLimit(writes);

    @ParameterizedTest
    @CsvSource({"1000, 512", "1001, 32"})
    void followsTheSpeedOfTheStoreAndResumesJobsByRank(long millis, int expected) {
        List<Long> numbers = fill();
        assertEquals(256, numbers.size());
        assertFalse(limit.admits("early", 0) || writes.isEmpty());
        List<String> resumed = new ArrayList<>();
        limit.resume(resumed::add, 0);
        assertEquals(List.of(), resumed);

        numbers.forEach(number -> writes.written(number, new Outcome.Unknown(CommandId.madeAt(0), "")));
        limit.resume(resumed::add, 7 + millis * 1_000_000);
        limit.resume(resumed::add, Long.MAX_VALUE);

        assertEquals(List.of("early", "late"), resumed);
        assertTrue(writes.isEmpty());
        assertEquals(expected, fill().size());
    }

    private List<Long> fill() {
        List<Long> numbers = new ArrayList<>();
        while (numbers.size() < 1_000 && limit.admits("late", 1)) {
            numbers.add(limit.add("late", 7, outcome -> {}));
        }
        return numbers;
    }
}
