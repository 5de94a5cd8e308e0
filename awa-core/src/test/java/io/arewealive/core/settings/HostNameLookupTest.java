package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lookup of the host name can take five seconds on macOS. */
class HostNameLookupTest {

    @TempDir
    Path directory;

    @Test
    void namedNodeNeedsNoHostName() {
        ConfigFixture fixture = withoutHostName().embedded().option("awa.node.name", "web-1");

        assertEquals("web-1", fixture.load().identity().name());
    }

    @Test
    void commandFindsDataDirectoryWithoutHostName() {
        ConfigFixture fixture = withoutHostName().file("awa.properties", "awa.data=db-1");

        assertEquals(Optional.of("db-1"), fixture.find("awa.data"));
    }

    private ConfigFixture withoutHostName() {
        return new ConfigFixture(directory).machine(() -> {
            throw new AssertionError("the host name was looked up");
        });
    }
}
