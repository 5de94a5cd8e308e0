package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.Failover;
import io.arewealive.node.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scripts receive names as environment variables, and may use them without quotes. */
class NamesTest {

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#texts")
    void rejectsNamesThatShellsOrProgramsInterpret(String text) {
        assertFalse(Failover.isName(text));
        assertThrows(IllegalArgumentException.class, () -> Node.requireName(text));
    }

    @Test
    void acceptsCommonName() {
        assertTrue(Failover.isName("nightly-report_2.1"));
    }
}
