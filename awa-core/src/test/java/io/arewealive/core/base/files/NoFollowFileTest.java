package io.arewealive.core.base.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("G6")
class NoFollowFileTest {

    @TempDir
    Path directory;

    @Test
    void readsFileInDirectories() throws IOException {
        Path root = directory.toRealPath();
        Path file = Files.createDirectories(root.resolve("a/b")).resolve("file");
        Files.writeString(file, "text");

        try (var opened = NoFollowFile.open(root, file)) {
            var bytes = ByteBuffer.allocate(10);
            opened.channel().read(bytes);
            assertEquals("text", new String(bytes.array(), 0, bytes.position(), UTF_8));
            assertEquals(4, opened.attributes().size());
        }
    }

    /** A part of the path is replaced after it was checked for links. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "a/b", "a/b/file"})
    @DisabledOnOs(OS.WINDOWS)
    void refusesPathInWhichLinkReplacesPart(String part) throws IOException {
        Path root = Files.createDirectory(directory.toRealPath().resolve("root"));
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path secret = Files.createDirectories(directory.resolve("outside/a/b")).resolve("file");
        Files.writeString(secret, "secret");
        Path file = root.resolve("a/b/file");
        Files.createDirectories(root.resolve(part).getParent());
        Files.createSymbolicLink(
                root.resolve(part), directory.resolve("outside").resolve(part));

        assertEquals("secret", Files.readString(file), "the link leads to the secret");
        assertThrows(IOException.class, () -> NoFollowFile.open(root, file).close());
    }

    @Test
    void opensOnlyRegularFiles() throws IOException {
        Path root = directory.toRealPath();
        Path folder = Files.createDirectory(root.resolve("folder"));

        assertThrows(
                NoFollowFile.NotRegularException.class,
                () -> NoFollowFile.open(root, folder).close());
    }
}
