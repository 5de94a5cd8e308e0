package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test that uses {@link NextVersion} is run rarely; the sources must still contain what it replaces. */
class NextVersionTest {

    @Test
    void sourcesContainWhatTheNextVersionReplaces(@TempDir Path directory) throws IOException {
        NextVersion.writeSources(directory);

        assertTrue(Files.exists(directory.resolve("src/Command.java")));
    }
}
