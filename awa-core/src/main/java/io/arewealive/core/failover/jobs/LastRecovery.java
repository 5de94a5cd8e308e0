package io.arewealive.core.failover.jobs;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvWrite;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of when the cluster last continued automatically without its quorum. The lost nodes may have started scheduled runs until then
 * of which no record remains, so earlier due times are skipped. If all had stopped cleanly, it is the time of the last stop.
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
