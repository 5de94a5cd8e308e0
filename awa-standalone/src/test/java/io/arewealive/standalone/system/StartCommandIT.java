package io.arewealive.standalone.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartCommandIT {

    @Test
    void advisesNoServerForTheDirectoryOfAnApplication(@TempDir Path home) throws InterruptedException {
        Path data = home.resolve("web-1");
        try (Awa awa = Awa.builder()
                .cluster("start-command")
                .name("web-1")
                .port(Ports.free())
                .first()
                .data(data)
                .start()) {
            assertTrue(awa.awaitJoined(Duration.ofMinutes(1)));
        }

        assertEquals("the start command of the application that embeds this node", Installation.startCommand(data));
    }
}
