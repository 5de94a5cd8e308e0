package io.arewealive.core.fleet.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("H4")
class ProbeResultsTest {

    private static final Observation SILENT = Observation.of(Finding.of(StateCode.SILENT, "no answer"));

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void confirmsFailureAfterRetries(int retries) {
        var results = new ProbeResults(retries);
        results.add(Observation.HEALTHY);
        for (int probe = 0; probe < retries; probe++) {
            results.add(SILENT);
            assertEquals(Optional.of(Observation.HEALTHY), results.confirmed(), "probe " + probe);
        }

        results.add(SILENT);
        assertEquals(Optional.of(SILENT), results.confirmed());

        results.add(Observation.HEALTHY);
        assertEquals(
                Optional.of(Observation.HEALTHY), results.confirmed(), "a running service is confirmed immediately");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void successResetsNumberOfFailures(int retries) {
        var results = new ProbeResults(retries);
        results.add(Observation.HEALTHY);
        for (int i = 0; i < 20; i++) {
            results.add(i % (retries + 1) == retries ? Observation.HEALTHY : SILENT);
        }

        assertEquals(Optional.of(Observation.HEALTHY), results.confirmed());
    }
}
