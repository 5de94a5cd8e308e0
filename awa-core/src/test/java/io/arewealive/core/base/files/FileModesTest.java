package io.arewealive.core.base.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Readability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileModesTest {

    @TempDir
    Path shared;

    @BeforeEach
    void shareDirectory() throws IOException {
        Readability.share(shared);
    }

    @Test
    void privateFileInSharedDirectoryIsHiddenFromOtherUsers() throws IOException {
        Path file = shared.resolve("cluster.password");

        PrivateFile.write(file, "secret", PrivateFile.OWNER);

        assertFalse(Readability.isShared(file));
        assertEquals(PrivateFile.OWNER, FileModes.of(file));
        assertEquals("secret", Files.readString(file));
    }

    @Test
    void replacedFileDoesNotKeepItsReaders() throws IOException {
        Path file = Files.writeString(shared.resolve("cluster.password"), "old");
        Readability.share(file);
        assertEquals(PrivateFile.EVERYONE, FileModes.of(file));

        PrivateFile.write(file, "new", PrivateFile.OWNER);

        assertFalse(Readability.isShared(file));
    }

    @Test
    void publicFileStaysReadable() throws IOException {
        Path file = shared.resolve("cluster.properties");

        PrivateFile.write(file, "awa.cluster=orders", PrivateFile.EVERYONE);

        assertTrue(Readability.isShared(file));
    }

    @Test
    void privateDirectoriesAreHiddenFromOtherUsers() throws IOException {
        FileModes.createPrivateDirectories(shared.resolve("tokens"));

        assertFalse(Readability.isShared(shared.resolve("tokens")));
        assertFalse(Readability.isShared(FileModes.createPrivateTempDirectory(shared, "keys-")));
    }
}
