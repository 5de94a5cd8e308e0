package io.arewealive.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class StepDelayTest {

    private final StepDelay delay = new StepDelay();

    @Test
    void firstStepIsNeverLate() {
        assertEquals(0, delay.ofStep(50_000, 0));
    }

    @Test
    void deadlineBeforeThePreviousStepIsNoPause() {
        delay.ofStep(50_000, 0);

        assertEquals(2, delay.ofStep(50_002, 1_300));
    }

    @Test
    void pauseCountsFromTheDeadline() {
        delay.ofStep(50_000, 0);

        assertEquals(0, delay.ofStep(50_100, 50_200));
        assertEquals(7_000, delay.ofStep(57_200, 50_200));
    }
}
