package io.arewealive.core.node.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A cached part of the status is computed again exactly when one of its inputs is replaced. */
class StatusCacheTest {

    @Test
    void computesOnceForEachPairOfInputs() {
        var calls = new AtomicInteger();
        var cache = new StatusCache<>((records, status) -> calls.incrementAndGet());
        RecordSnapshot records = RecordSnapshot.of(new KvState());
        ClusterStatus status = Statuses.cluster(List.of(), true, true);
        ClusterStatus later = Statuses.cluster(List.of(), false, false);

        assertEquals(1, cache.get(records, status));
        assertEquals(1, cache.get(records, status));
        assertEquals(2, cache.get(records, later));
        assertEquals(3, cache.get(RecordSnapshot.of(new KvState()), later));
    }
}
