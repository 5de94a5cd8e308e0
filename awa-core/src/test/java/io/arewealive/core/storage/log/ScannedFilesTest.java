package io.arewealive.core.storage.log;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Opens files as a virus scanner does. Only Windows then refuses to rename or delete them. */
@EnabledOnOs(OS.WINDOWS)
class ScannedFilesTest {

    @TempDir
    Path directory;

    @Test
    void renamesFileOnceScannerHasClosedIt() throws Exception {
        try (var disk = new RealDisk(directory)) {
            whileScanned("snapshot.new", () -> {
                disk.rename("snapshot.new", "snapshot");
                return true;
            });

            assertEquals(List.of("snapshot"), disk.list());
        }
    }

    @Test
    void deletesFileOnceScannerHasClosedIt() throws Exception {
        try (var disk = new RealDisk(directory)) {
            whileScanned("segment", () -> {
                disk.delete("segment");
                return true;
            });

            assertEquals(List.of(), disk.list());
        }
    }

    private void whileScanned(String name, Callable<Boolean> operation) throws Exception {
        var task = new FutureTask<>(operation);
        var thread = new Thread(task);
        try (FileInputStream scanner = scan(name)) {
            assertEquals('x', scanner.read());
            thread.start();
            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> task.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
            assertFalse(task.isDone(), "the operation did not wait for the scanner");
        }
        task.get(1, TimeUnit.MINUTES);
    }

    private FileInputStream scan(String name) throws IOException {
        return new FileInputStream(
                Files.writeString(directory.resolve(name), "x").toFile());
    }
}
