package io.arewealive.core.fleet.handler;

import io.arewealive.core.records.StoredTexts;
import org.junit.jupiter.api.Test;

class WorkerProgressRecordTest {

    @Test
    void formatIsThatOfReleasedVersions() {
        StoredTexts.assertUnchanged("worker", WorkerProgress.RECORDS);
    }
}
