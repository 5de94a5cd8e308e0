package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The security rating by systemd of the unit in the packages. */
class SystemdUnitIT {

    private static final Path UNIT = Path.of("../packaging/src/root/usr/lib/systemd/system/awa.service");
    private static final Path SYSTEMD = Path.of("/usr/bin/systemd-analyze");
    private static final Pattern EXPOSURE = Pattern.compile("Overall exposure level for \\S+: ([0-9.]+)");
    private static final double MAX_EXPOSURE = 3;

    @TempDir
    Path directory;

    @Test
    void hasLowExposure() throws Exception {
        assumeTrue(Files.isExecutable(SYSTEMD), "systemd-analyze is not on this machine");
        Path unit = Files.copy(UNIT, directory.resolve("awa.service"));

        LaunchedServer.Result rating = Launcher.run(
                directory, List.of(SYSTEMD.toString(), "security", "--offline=true", "--no-pager", unit.toString()));

        Matcher level = EXPOSURE.matcher(rating.out());
        assertTrue(level.find(), rating::toString);
        assertTrue(Double.parseDouble(level.group(1)) <= MAX_EXPOSURE, rating::toString);
    }
}
