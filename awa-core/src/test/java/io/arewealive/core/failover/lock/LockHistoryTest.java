package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvValue;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockHistoryTest {
    private static final String NAME = "report";
    private static final Instant START = Instant.parse("2027-01-01T12:00:00Z");

    private static KvChange change(long seconds, KvChange.Cause cause, Optional<KvValue> value) {
        return new KvChange(1, LockRecords.LOCKS.key(NAME), value, 1, cause, "web-1", START.plusSeconds(seconds));
    }

    /** The times are seconds since the caller began to wait. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "ran during the wait, 1, 2, LEASE_REVOKED, 0, true",
        "finished during the wait, -60, 2, LEASE_REVOKED, 0, true",
        "finished before the wait, -60, -1, LEASE_REVOKED, 30, false",
        "kept for its minimum time, -1, 1, LEASE_EXPIRED, 2, true",
        "expired late after a crash of all nodes, -600, 15, LEASE_EXPIRED, 60, false"
    })
    void tellsWhetherTheLockWasHeldDuringAWait(
            String situation, long granted, long ended, KvChange.Cause cause, long atLeast, boolean wasHeld) {
        var holder = new LockRecords.LockHolder(
                new NodeId(new UUID(1, 1)), "web-1", START.plusSeconds(granted), "1.1", OptionalLong.empty(), true);
        var history = new LockHistory(
                NAME,
                List.of(
                        change(granted, KvChange.Cause.SET, Optional.of(LockRecords.LOCKS.write(holder))),
                        change(ended, cause, Optional.empty())));

        assertEquals(wasHeld, history.wasHeldSince(START, Duration.ofSeconds(atLeast)), situation);
    }
}
