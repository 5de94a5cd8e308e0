package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class SandboxTest {
    @ParameterizedTest
    @CsvSource({
        "/home, true",
        "/home/ann/file, true",
        "/homes, false",
        "/, false",
        "/tmp, false",
        "/tmp/of-the-host, true"
    })
    void knowsWhatTheUnitHides(Path path, boolean isHidden) {
        var sandbox = new Sandbox(List.of(
                "90 60 254:0 / / ro shared:5 - ext4 /dev/vda rw",
                "91 90 0:23 /systemd/inaccessible/dir /home ro,nosuid - tmpfs tmpfs rw",
                "92 90 254:0 /tmp/systemd-private-1f-awa.service-x/tmp /tmp rw - ext4 /dev/vda rw"));

        assertEquals(isHidden, sandbox.hides(path));
    }
}
