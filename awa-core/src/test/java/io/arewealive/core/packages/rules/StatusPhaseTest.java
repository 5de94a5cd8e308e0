package io.arewealive.core.packages.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R16")
class StatusPhaseTest {
    @Test
    void every_state_has_its_result_in_every_phase() throws ReflectiveOperationException {
        Map<String, String> rows = new TreeMap<>();
        for (Class<?> type : ResourceState.class.getPermittedSubclasses()) {
            var state = (ResourceState) type.getConstructor(String.class).newInstance("why");
            rows.put(
                    type.getSimpleName(),
                    Arrays.stream(StatusPhase.values())
                            .map(phase -> phase.resultOf(state).kind().name())
                            .collect(Collectors.joining(" ")));
        }

        // The columns are probe, search, adoption and check.
        String expected = """
                Degraded      FAILED        FAILED    OK          IMPAIRED
                Failed        INCONCLUSIVE  FAILED    OK          FAILED
                NotInstalled  IMPAIRED      UNFIT     OK          FAILED
                Running       FAILED        IMPAIRED  OK          OK
                Stopped       OK            OK        SUPERSEDED  FAILED
                TimedOut      FAILED        FAILED    OK          FAILED
                Unknown       IMPAIRED      FAILED    OK          IMPAIRED
                """;
        assertEquals(
                expected.replaceAll(" +", " ").lines().toList(),
                rows.entrySet().stream()
                        .map(row -> row.getKey() + " " + row.getValue())
                        .toList());
    }
}
