package io.arewealive.benchmarks.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogTest {

    @TempDir
    Path directory;

    @Test
    void nodeIsOnlineSinceTheFirstContact() throws IOException {
        var log = new ServerLog(Files.writeString(directory.resolve("server.log"), """
                2027-01-03T13:31:08.000Z DEBUG node=db-1 event=4 db-2 is online
                2027-01-03T13:31:09.000Z DEBUG node=db-1 event=7 db-2 is online
                """));

        log.update();

        assertEquals(Optional.of(Instant.parse("2027-01-03T13:31:08Z")), log.since("db-2", "online"));
    }
}
