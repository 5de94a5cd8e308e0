package io.arewealive.core.fleet.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ObservationTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        RUNNING,          fine,                    SERVING,   NONE
        CERTIFICATE_ENDS, in 10 days,              SERVING,   ACTION
        DEGRADED,         HTTP WARNING: slow,      SERVING,   ACTION
        DEGRADED,         exit code 1,             UNKNOWN,   ACTION
        DEGRADED,         WARNING: no config file, UNKNOWN,   ACTION
        UNKNOWN,          no idea,                 UNKNOWN,   NONE
        WRONG_ANSWER,     it answered 500,         ANSWERING, RESTART
        STOPPED,          no process,              ABSENT,    RESTART
        SILENT,           no answer,               SILENT,    RESTART
        """)
    void convertsTheFindingOfAUser(StateCode code, String detail, Presence presence, JustifiedRepair justifiedRepair) {
        assertEquals(Observation.of(code, detail, presence, justifiedRepair), Observation.of(Finding.of(code, detail)));
    }
}
