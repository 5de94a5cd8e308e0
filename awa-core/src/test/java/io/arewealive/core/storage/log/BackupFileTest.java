package io.arewealive.core.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Reads backup files and rejects all others. */
class BackupFileTest {

    private static final BackupFile FILE = new BackupFile(
            "orders",
            new UUID(1, 2),
            77,
            3,
            Instant.ofEpochMilli(1_700_000_000_123L),
            9,
            40,
            "0.1",
            Bytes.owning(new byte[] {1, 2, 3, 4, 5}));

    @Test
    void readsWhatItWrites() {
        assertEquals(FILE, BackupFile.read(FILE.encode().array()));
    }

    @Test
    void rejectsTruncatedFiles() {
        byte[] whole = FILE.encode().array();

        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThrows(BadBackupException.class, () -> BackupFile.read(cut), "cut to " + length);
        }
    }

    @Test
    void rejectsFilesWithAnyChangedByte() {
        byte[] whole = FILE.encode().array();

        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x10;
            assertThrows(BadBackupException.class, () -> BackupFile.read(damaged), "byte " + at);
        }
    }

    @Test
    void distinguishesNewerFormatFromDamage() {
        byte[] newer = FILE.encode().array().clone();
        newer[Long.BYTES + Integer.BYTES - 1] = BackupFile.FORMAT + 1;

        var refused = assertThrows(BadBackupException.class, () -> BackupFile.read(newer));

        assertTrue(String.valueOf(refused.getMessage()).startsWith("it has format 2, but this version"));
    }

    @Test
    void rejectsOtherFiles() {
        byte[] other = "PK this is something else, and long enough".getBytes(java.nio.charset.StandardCharsets.UTF_8);

        var refused = assertThrows(BadBackupException.class, () -> BackupFile.read(other));

        assertEquals("it is not an AWA backup", refused.getMessage());
    }
}
