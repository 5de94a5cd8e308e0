package io.arewealive.core.fleet.registry;

import io.arewealive.core.records.StoredTexts;
import org.junit.jupiter.api.Test;

class ServiceRecordsTest {

    @Test
    void formatsAreThoseOfReleasedVersions() {
        StoredTexts.assertUnchanged("service", ServiceRecords.STATES);
        StoredTexts.assertUnchanged("service-state", ServiceRecords.DESIRED_STATES);
        StoredTexts.assertUnchanged("service-definition", ServiceRecords.DEFINITIONS);
        StoredTexts.assertUnchanged("scheduled-check", ServiceRecords.CHECKS);
        StoredTexts.assertUnchanged("prober", ServiceRecords.PROBERS);
        StoredTexts.assertUnchanged("action", ActionRecords.ACTIONS);
        StoredTexts.assertUnchanged("last-action", ActionRecords.LAST_ID);
    }
}
