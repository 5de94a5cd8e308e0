package io.arewealive.core.storage.tiebreaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTieBreakerTest extends TieBreakerContract {

    @TempDir
    Path directory;

    @Override
    TieBreaker open() {
        return TieBreakers.in(directory);
    }

    @Test
    void doesNotCreateMissingDirectory() {
        Path missing = directory.resolve("mnt");

        var failure =
                assertThrows(IOException.class, () -> TieBreakers.in(missing).read(new UUID(7, 7)));

        assertTrue(String.valueOf(failure.getMessage()).contains("is it mounted?"));
        assertFalse(Files.exists(missing));
    }

    @Test
    @Tag("long")
    void deletesOldRecordsButNeverReusesTheirNumbers() throws Exception {
        UUID cluster = new UUID(7, 7);
        TieBreaker tieBreaker = open();
        tieBreaker.read(cluster);
        for (long number = 1; number <= 1_010; number++) {
            assertTrue(tieBreaker.write(cluster, record(number, Optional.empty())));
        }

        assertFalse(tieBreaker.write(cluster, record(5, Optional.empty())));
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(1_001, files.count());
        }
    }
}
