package io.arewealive.core.fleet.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("H4")
class ProbeResultsTest {

    private static final Finding SILENT = Finding.of(StateCode.SILENT, "connection refused");

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 5})
    void confirmsFailureAfterRetries(int retries) {
        var results = new ProbeResults(retries);
        results.add(Finding.RUNNING);
        for (int probe = 0; probe < retries; probe++) {
            results.add(SILENT);
            assertEquals(Optional.of(Finding.RUNNING), results.confirmed(), "probe " + probe);
        }

        results.add(SILENT);
        assertEquals(Optional.of(SILENT), results.confirmed());

        results.add(Finding.RUNNING);
        assertEquals(Optional.of(Finding.RUNNING), results.confirmed(), "a running service is confirmed immediately");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void successResetsNumberOfFailures(int retries) {
        var results = new ProbeResults(retries);
        results.add(Finding.RUNNING);
        for (int i = 0; i < 20; i++) {
            results.add(i % (retries + 1) == retries ? Finding.RUNNING : SILENT);
        }

        assertEquals(Optional.of(Finding.RUNNING), results.confirmed());
    }
}
