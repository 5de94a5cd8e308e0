package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedRepairsTest {
    private long minutes;
    private final RepeatedRepairs repairs =
            new RepeatedRepairs(() -> Duration.ofMinutes(minutes).toNanos());

    @Test
    void warnsFromTheThirdRepairInARowUntilTenMinutesAfterTheLast() {
        List<Long> degraded = new ArrayList<>();
        for (minutes = 0; minutes <= 60; minutes += 5) {
            if (repairs.passed(List.of(0L, 15L, 25L, 30L, 55L).contains(minutes))
                            .code()
                    == StateCode.DEGRADED) {
                degraded.add(minutes);
            }
        }

        assertEquals(List.of(30L, 35L, 40L), degraded);
    }

    @Test
    void repairThatTakesEffectLateCountsOnceForEachFailure() {
        for (StateCode expected : List.of(StateCode.RUNNING, StateCode.RUNNING, StateCode.DEGRADED)) {
            repairs.failed(true, true);
            repairs.failed(true, true);
            repairs.failed(true, false);

            assertEquals(expected, repairs.passed(false).code());
        }
    }
}
