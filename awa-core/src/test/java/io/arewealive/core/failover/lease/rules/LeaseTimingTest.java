package io.arewealive.core.failover.lease.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseTimingTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 200", "5, 1000", "6, 2000", "10, 6000", "99, 95000"})
    void onlyTheFirstCandidatesClaimInQuickSuccession(int position, long millis) {
        assertEquals(Duration.ofMillis(millis), new LeaseTiming(Duration.ofSeconds(2)).claimDelay(position));
    }
}
