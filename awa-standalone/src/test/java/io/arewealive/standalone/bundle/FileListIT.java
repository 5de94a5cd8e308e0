package io.arewealive.standalone.bundle;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileListIT {

    @Test
    void fileThatVanishesHidesNoOther(@TempDir Path data) throws Exception {
        Files.createFile(Files.createDirectory(data.resolve("log")).resolve("segment"));
        Path temporary = Files.createFile(data.resolve("a"));

        var listings = CompletableFuture.runAsync(() -> {
            for (int attempt = 0; attempt < 500; attempt++) {
                String list = FileList.of(data);
                assertTrue(list.contains(" log\n") && list.contains(" log/segment\n"), list);
            }
        });
        while (!listings.isDone()) {
            Files.move(Files.move(temporary, data.resolve("b")), temporary);
        }
        listings.join();
    }
}
