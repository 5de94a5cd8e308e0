package io.arewealive.core.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class DataPermissionsTest {
    @TempDir
    Path parent;

    /** Kubernetes sets the set-group-ID bit for an {@code fsGroup}. The mode 1777 is that of {@code /tmp}. */
    @ParameterizedTest
    @CsvSource({"755, 750", "2777, 2770", "700, 700", "1777, 1777"})
    void existingDirectoryLosesOnlyThePermissionsOfOthers(String before, String after) throws IOException {
        Path data = withMode(Files.createDirectory(parent.resolve("data")), before);
        Path log = withMode(Files.createDirectory(data.resolve("log")), "775");
        Path foreign = withMode(Files.createDirectory(data.resolve("tie-breaker")), "777");

        DataDirectory.open(data, "shop").close();

        assertEquals(after, modeOf(data));
        assertEquals("770", modeOf(log));
        assertEquals("777", modeOf(foreign));
    }

    @Test
    void newDirectoryIsClosedToOthersButItsParentIsUnchanged() throws IOException {
        Path data = withMode(parent, "755").resolve("data");

        DataDirectory.open(data, "shop").close();

        assertEquals('0', modeOf(data).charAt(2));
        assertEquals("755", modeOf(parent));
    }

    private static Path withMode(Path path, String mode) throws IOException {
        return Files.setAttribute(path, "unix:mode", Integer.parseInt(mode, 8));
    }

    private static String modeOf(Path path) throws IOException {
        return Integer.toOctalString((Integer) Files.getAttribute(path, "unix:mode") & 07777);
    }
}
