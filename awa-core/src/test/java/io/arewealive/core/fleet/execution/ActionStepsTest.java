package io.arewealive.core.fleet.execution;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActionStepsTest {
    @Test
    void serviceWhoseCertificateEndsSoonCountsAsRunning() throws Exception {
        ServiceAction failing = environment -> {
            throw new IOException("refused");
        };
        var definition = new ServiceDefinition(
                Level.SERVICES,
                Service.named("web").withInterval(Duration.ofMinutes(1), Duration.ofMinutes(1), 0),
                (now, timeout) -> Finding.of(StateCode.CERTIFICATE_ENDS, "in 10 days"),
                Map.of("start", failing, "stop", failing),
                Duration.ZERO);
        var steps = new ActionSteps(
                definition, new ControllerContext(1, null, null, null, Optional.empty(), () -> 0, () -> Instant.EPOCH));

        steps.execute(ActionType.START, Map.of());
        assertThrows(IOException.class, () -> steps.execute(ActionType.STOP, Map.of()));
    }

    /** Programs such as pgrep exit with 1, too, but mean that nothing runs. */
    @ParameterizedTest
    @CsvSource({
        "HTTP WARNING: slow, true",
        "exit code 1, false",
        "it needs no restart: it is loading its data, true",
        "WARNING: no config file, false"
    })
    void failedStopCountsIfAPluginStillReportsAWarning(String detail, boolean runs) {
        var definition = new ServiceDefinition(
                Level.SERVICES,
                Service.named("web").withInterval(Duration.ofMinutes(1), Duration.ofMinutes(1), 0),
                (now, timeout) -> Finding.of(StateCode.DEGRADED, detail),
                Map.of("stop", environment -> {
                    throw new IOException("refused");
                }),
                Duration.ZERO);
        var steps = new ActionSteps(
                definition, new ControllerContext(1, null, null, null, Optional.empty(), () -> 0, () -> Instant.EPOCH));

        if (runs) {
            assertThrows(IOException.class, () -> steps.execute(ActionType.STOP, Map.of()));
        } else {
            assertDoesNotThrow(() -> steps.execute(ActionType.STOP, Map.of()));
        }
    }
}
