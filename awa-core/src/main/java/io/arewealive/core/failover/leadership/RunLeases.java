package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.rules.RunLease;
import io.arewealive.core.records.RecordSnapshot;
import java.util.HashMap;
import java.util.Map;

/** The leases of the runs in progress according to the replicated records, by the name of the job. */
record RunLeases(Map<String, RunLease> byJob) {

    static Map<String, RunLease> of(RecordSnapshot records) {
        return records.derived(RunLeases.class, RunLeases::read).byJob();
    }

    private static RunLeases read(RecordSnapshot records) {
        Map<String, RunLease> leases = new HashMap<>();
        records.all(LeadershipRecords.RUN_LEASES)
                .forEach((job, stored) -> leases.put(job, new RunLease(stored.lease(), stored.record())));
        return new RunLeases(Map.copyOf(leases));
    }
}
