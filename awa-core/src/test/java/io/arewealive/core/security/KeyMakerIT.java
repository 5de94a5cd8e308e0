package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyMakerIT {
    @ParameterizedTest
    @CsvSource({"Windows 11, keytool.exe", "Mac OS X, keytool", "Linux, keytool"})
    void knowsNameOfTool(String system, String name) {
        assertEquals(name, KeyMaker.toolName(system));
    }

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
