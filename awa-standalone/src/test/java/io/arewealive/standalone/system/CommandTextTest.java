package io.arewealive.standalone.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.values.OperatingSystem;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CommandTextTest {

    @Test
    void quotesOnlyPathsThatTheShellWouldSplit() {
        Path plain = Path.of("srv", "db-1.data");

        assertEquals("awa server --data " + plain, Installation.startCommand(plain));
        assertEquals(
                "awa server --data " + (OperatingSystem.isWindows() ? "\"my data\"" : "'my data'"),
                Installation.startCommand(Path.of("my data")));
    }
}
