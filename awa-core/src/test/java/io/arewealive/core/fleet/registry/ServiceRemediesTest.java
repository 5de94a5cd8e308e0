package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.remedy.Wording;
import org.junit.jupiter.api.Test;

class ServiceRemediesTest {

    @Test
    void remedyForAnUnmonitoredServiceAssumesNoSetting() {
        String remedy = ServiceProblems.unmonitoredRemedy("queue", "", Wording.COMMANDS);

        assertFalse(remedy.contains("awa.services."), remedy);
        assertTrue(remedy.endsWith("if it is obsolete: awa services delete queue"), remedy);
    }

    @Test
    void masterIsDeletedOnlyIfItIsPermanentlyGone() {
        String remedy = ServiceProblems.unmonitoredRemedy("db", ServiceInfo.MASTER, Wording.COMMANDS);

        assertTrue(remedy.endsWith("if this master is permanently gone: awa services delete db"), remedy);
    }
}
