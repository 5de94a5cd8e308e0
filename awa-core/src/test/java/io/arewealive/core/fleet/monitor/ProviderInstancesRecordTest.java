package io.arewealive.core.fleet.monitor;

import io.arewealive.core.records.StoredTexts;
import org.junit.jupiter.api.Test;

class ProviderInstancesRecordTest {

    @Test
    void formatIsThatOfReleasedVersions() {
        StoredTexts.assertUnchanged("instances", ProviderInstances.RECORDS);
    }
}
