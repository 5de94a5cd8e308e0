package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.storage.log.BackupFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are given a file which is larger than their heap. */
class LargeFilesIT {

    private static final long SIZE = 600L << 20;

    private static final byte[] BACKUP_WITHOUT_STATE = new BackupFile(
                    "orders", new UUID(1, 2), 1, 1, Instant.EPOCH, 1, 1, "0.1", Bytes.owning(new byte[0]))
            .encode()
            .array();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"restore --verify large", "restore large --data new", "restore --verify /dev/zero"})
    void refusesAnotherKindOfFile(String command) throws IOException {
        createLarge("-- PostgreSQL database dump".getBytes(US_ASCII));

        assertFails(65, "it is not an AWA backup", Launcher.command(command.split(" ", -1)));
    }

    @Test
    void saysHowToReadABackupThatExceedsTheHeap() throws IOException {
        createLarge(BACKUP_WITHOUT_STATE);

        assertFails(1, "-Xmx", Launcher.command("restore", "--verify", "large"));
    }

    /** The state is decoded only after the checksum of the whole file has matched. */
    @Test
    void readsABackupFromAPipe() throws IOException {
        Files.write(home.resolve("small"), BACKUP_WITHOUT_STATE);
        List<String> command = new ArrayList<>(List.of("sh", "-c", "cat small | \"$@\"", "sh"));
        command.addAll(Launcher.command("restore", "--verify", "/dev/stdin"));

        assertFails(65, "its state cannot be read", command);
    }

    private void createLarge(byte[] beginning) throws IOException {
        try (var file = new RandomAccessFile(home.resolve("large").toFile(), "rw")) {
            file.write(beginning);
            file.setLength(SIZE);
        }
    }

    private void assertFails(int code, String message, List<String> command) {
        LaunchedServer.Result result = Launcher.run(home, command);

        assertEquals(code, result.code(), result::toString);
        assertTrue(result.err().contains(message), result::toString);
    }
}
