package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyMakerIT {
    @Test
    void reportsOutputOfFailedTool(@TempDir Path directory) {
        var failure =
                assertThrows(InitException.class, () -> KeyMaker.ofThisJava().make(directory, "orders", "short"));

        assertTrue(failure.getMessage().contains("at least 6 characters"), failure::getMessage);
    }

    @Test
    void advisesNoOptionOfACommandIfToolIsMissing(@TempDir Path directory) {
        var maker = new KeyMaker(directory);

        var failure = assertThrows(InitException.class, () -> maker.make(directory, "orders", "a-password"));

        assertTrue(failure.getMessage().endsWith("use a JDK or JRE that includes it"), failure::getMessage);
    }
}
