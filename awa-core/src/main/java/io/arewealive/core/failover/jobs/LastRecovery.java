package io.arewealive.core.failover.jobs;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvWrite;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of when the cluster last recovered automatically from the loss of its quorum. Due times up to the recorded
 * time are skipped, because the lost nodes may have started those runs and the run records may be gone. If all nodes
 * had stopped cleanly, the record holds the time of the last stop instead.
 */
public final class LastRecovery {
    private static final RecordType<Instant> RECORD =
            RecordType.in("last-recovery", (time, fields) -> fields.put("time", time), fields -> fields.time("time"));

    private LastRecovery() {}

    /** Returns the write that records a recovery. */
    public static KvWrite write(Instant time) {
        return new KvWrite.Set(RECORD.key(""), RECORD.write(time), 0);
    }

    static Optional<Instant> in(RecordSnapshot records) {
        return records.find(RECORD, "");
    }
}
