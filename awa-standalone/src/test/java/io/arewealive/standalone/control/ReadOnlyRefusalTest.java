package io.arewealive.standalone.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReadOnlyRefusalTest {

    @Test
    void keepsTheTextThatReleasedClientsRecognize() {
        assertEquals("monitor may not call stop", ReadOnlyRefusal.text(UserRole.MONITOR.word(), "call stop"));
    }
}
