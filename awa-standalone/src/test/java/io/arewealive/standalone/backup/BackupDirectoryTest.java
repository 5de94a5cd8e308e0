package io.arewealive.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.storage.log.BackupFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupDirectoryTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    private Path path;

    private static byte[] backup(long cluster) {
        return new BackupFile("orders", new UUID(cluster << 32, 0), 1, 1, START, 1, 1, "test", Bytes.EMPTY)
                .encode()
                .array();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void deletesOnlyTheOldestBackupsOfTheSameCluster(int keep) throws IOException {
        var directory = new BackupDirectory(path);
        Path foreign = Files.writeString(path.resolve("orders-by-hand.backup"), "");
        directory.add(backup(1), START, keep);
        for (int day = 1; day <= 10; day++) {
            directory.add(backup(2), START.plus(DAY.multipliedBy(day)), keep);
        }

        List<Integer> expected = IntStream.concat(IntStream.of(0), IntStream.rangeClosed(11 - keep, 10))
                .boxed()
                .toList();
        assertEquals(
                expected,
                directory.list().stream()
                        .map(each -> (int) Duration.between(START, each.time()).toDays())
                        .toList());
        assertTrue(Files.exists(foreign));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7})
    void pausesOfNewClusterDoubleUpToTheInterval(int keep) throws IOException {
        var directory = new BackupDirectory(path);
        List<Integer> minutes = new ArrayList<>();

        for (int minute = 0; minute <= 4_000; minute += 10) {
            Instant now = START.plus(Duration.ofMinutes(minute));
            if (directory.isDue(now, DAY, START)) {
                directory.add(backup(1), now, keep);
                minutes.add(minute);
            }
        }

        assertEquals(List.of(0, 10, 20, 40, 80, 160, 320, 640, 1_280, 2_560, 4_000), minutes);
    }

    @Test
    void isDueAfterTheIntervalAndAfterTheClockWasSetBack() throws IOException {
        var directory = new BackupDirectory(path.resolve("new"));
        assertTrue(directory.isDue(START, DAY, Instant.EPOCH));

        directory.add(backup(1), START, 1);

        assertFalse(directory.isDue(START.plus(DAY).minusSeconds(1), DAY, Instant.EPOCH));
        assertTrue(directory.isDue(START.plus(DAY), DAY, Instant.EPOCH));
        assertTrue(directory.isDue(START.minusSeconds(1), DAY, Instant.EPOCH));
    }

    @Test
    void namesAnOldBackupThatCannotBeDeleted() throws IOException {
        Path stuck = path.resolve("orders-00000001-20250101T000000Z.backup");
        Files.createDirectories(stuck.resolve("content"));

        assertEquals(List.of(stuck), new BackupDirectory(path).add(backup(1), START, 1));
    }
}
