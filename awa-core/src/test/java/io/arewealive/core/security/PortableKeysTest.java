package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableKeysTest {
    @Test
    void advisesKeystoreIfKeytoolIsMissing(@TempDir Path directory) {
        var maker = new KeyMaker(directory);

        var failure = assertThrows(InitException.class, () -> PortableKeys.create(maker, directory, "orders"));

        assertTrue(failure.getMessage().contains("set awa.security.keystore"), failure::getMessage);
        assertFalse(failure.getMessage().contains("--from"), failure::getMessage);
    }
}
