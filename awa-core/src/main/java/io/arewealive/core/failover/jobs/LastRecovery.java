package io.arewealive.core.failover.jobs;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvWrite;
import java.time.Instant;
import java.util.Optional;

/**
 * The record that stores when the cluster last recovered automatically from the loss of its quorum. Scheduled runs that
 * were due up to the stored time are skipped. The lost nodes may already have started these runs, and the run records
 * that would show this may be gone.
 *
 * <p>If all nodes had stopped cleanly, the stored time is the time of the last stop, not the time of the recovery. No
 * node can have started a run after that stop, so jobs may catch up on the runs that were due since.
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
