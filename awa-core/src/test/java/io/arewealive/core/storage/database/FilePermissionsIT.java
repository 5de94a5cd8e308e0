package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class FilePermissionsIT {

    /** The data directory may stay open to others, because it is a volume that belongs to root. */
    @Test
    void databaseIsClosedToOthersByItself(@TempDir Path data) throws IOException {
        Path database = Files.createDirectory(data.resolve("db"));
        Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rwxrwxr-x"));

        var store = JpaStore.at(new StorePlace.Files(data), Duration.ofSeconds(30));
        store.open();
        store.close();

        assertEquals("rwxrwx---", PosixFilePermissions.toString(Files.getPosixFilePermissions(database)));
    }
}
