package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.lock.LockRecords;
import io.arewealive.core.records.StoredTexts;
import org.junit.jupiter.api.Test;

class LeadershipRecordsTest {

    @Test
    void formatsAreThoseOfReleasedVersions() {
        StoredTexts.assertUnchanged("leader", LeadershipRecords.HOLDERS);
        StoredTexts.assertUnchanged("candidate", LeadershipRecords.CANDIDATES);
        StoredTexts.assertUnchanged("hook", LeadershipRecords.HOOKS);

        StoredTexts.assertUnchanged("lock", LockRecords.LOCKS);
    }
}
