package io.arewealive.core.base.files;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoriesTest {
    @Test
    void opensDirectoryExceptOnWindows(@TempDir Path home) {
        Path missing = home.resolve("missing");

        assertDoesNotThrow(() -> Directories.sync(missing, "Windows 11"));
        assertThrows(IOException.class, () -> Directories.sync(missing, "Mac OS X"));
    }
}
