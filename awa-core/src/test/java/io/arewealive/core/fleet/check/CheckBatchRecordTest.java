package io.arewealive.core.fleet.check;

import io.arewealive.core.records.StoredTexts;
import org.junit.jupiter.api.Test;

class CheckBatchRecordTest {

    @Test
    void formatIsThatOfReleasedVersions() {
        StoredTexts.assertUnchanged("check-batch", CheckBatch.RECORDS);
    }
}
