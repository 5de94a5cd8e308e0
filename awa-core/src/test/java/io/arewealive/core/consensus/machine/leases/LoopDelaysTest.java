package io.arewealive.core.consensus.machine.leases;

import static io.arewealive.core.consensus.machine.leases.LeaseNode.MILLI;
import static io.arewealive.core.consensus.machine.leases.LeaseNode.START;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopDelaysTest {
    @ParameterizedTest
    @CsvSource({"50, 3000, true", "49, 3000, false", "50, 2999, false", "50, 10000, true", "50, 10001, false"})
    void fourSeparateDelaysWithinTenSecondsAreAnOverload(long lateMillis, long fourthMillis, boolean isOverload) {
        var delays = new LoopDelays();
        List<Boolean> verdicts = new ArrayList<>();

        for (long millis : List.of(0L, 1_000L, 2_000L, fourthMillis)) {
            verdicts.add(delays.add(lateMillis * MILLI, (START + millis) * MILLI));
        }

        assertEquals(List.of(false, false, false, isOverload), verdicts);
    }
}
