package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskFailuresTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final TaskFailures failures = new TaskFailures();
    private long nowNanos = 100 * MINUTE;

    @Test
    void failuresOfAGroupAreForgottenGradually() {
        List<LocalCandidate> tasks = IntStream.range(0, 7)
                .mapToObj(each -> new LocalCandidate("task-" + each))
                .toList();
        tasks.forEach(task -> task.setGroup("group"));
        tasks.forEach(task -> failures.add(task, "broken", nowNanos));

        for (int expected : new int[] {6, 4, 0}) {
            assertEquals(1, minutesToNextChange());
            assertEquals(
                    expected,
                    tasks.stream().filter(task -> !failures.of(task).isEmpty()).count());
        }
    }

    @Test
    void pauseDoublesUntilTheTaskHasWorkedForLong() {
        var task = new LocalCandidate("task");
        for (int minutes : new int[] {1, 2, 4}) {
            failures.add(task, "broken", nowNanos);
            assertEquals(List.of("broken", ""), List.of(failures.of(task), failures.formerOf(task)));
            assertEquals(minutes, minutesToNextChange());
            assertEquals(List.of("", "broken"), List.of(failures.of(task), failures.formerOf(task)));
        }

        assertEquals(6, minutesToNextChange());
        assertEquals("", failures.formerOf(task));
        assertEquals(26, minutesToNextChange());
        failures.add(task, "broken", nowNanos);
        assertEquals(1, minutesToNextChange());
    }

    private long minutesToNextChange() {
        long before = nowNanos;
        nowNanos = failures.forgetDue(before);
        failures.forgetDue(nowNanos);
        return (nowNanos - before) / MINUTE;
    }
}
