package io.arewealive.core.consensus.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("C8")
class FencingTokensTest {

    private static final long NOW = Instant.parse("2026-12-24T09:00:00Z").toEpochMilli();
    private static final long EXACT_IN_JSON = 1L << 53;

    @Test
    void laterClusterStartsAboveAllTokensOfTheFormerOne() {
        var random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            long begins = NOW + random.nextInt(1_000_000_000);
            long livesMillis = 1L + random.nextInt(1_000_000);
            long granted = livesMillis * 10_000; // ten million a second

            assertTrue(FencingTokens.floorAt(begins + livesMillis) > FencingTokens.floorAt(begins) + granted);
        }
    }

    @Test
    void tokensAreExactInJsonReadersWithFloatingPoint() {
        assertTrue(FencingTokens.floorAt(Instant.parse("2038-01-01T00:00:00Z").toEpochMilli()) < EXACT_IN_JSON);
        assertEquals(0, FencingTokens.floorAt(0), "a clock that was never set");
    }

    @Test
    void newClusterCountsFromItsStartTime() {
        var state = ClusterState.restore(
                ClusterState.bootstrapSnapshot(new UUID(1, 1), Map.of(), FencingTokens.floorAt(NOW)));

        assertEquals(FencingTokens.floorAt(NOW), state.kv().totals().lastLease());
    }
}
