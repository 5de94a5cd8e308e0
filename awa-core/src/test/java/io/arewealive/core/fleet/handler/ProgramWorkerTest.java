package io.arewealive.core.fleet.handler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("H9")
class ProgramWorkerTest {

    /** The shell's {@code read} drops a line without an end. */
    @Test
    void inputIsOneCompleteLine() {
        assertEquals("{\"events\":[]}\n", ProgramWorker.text(List.of()));
    }
}
