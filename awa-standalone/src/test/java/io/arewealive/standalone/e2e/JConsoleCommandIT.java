package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.standalone.cli.Exit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The errors of {@code awa jconsole}. No test opens a window; {@code testing/system/consoles/clients.py} tests the real JConsole. */
class JConsoleCommandIT {

    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    @TempDir
    Path directory;

    @Test
    void distributionHasThePluginOutsideTheClassPath() throws Exception {
        assertTrue(Files.isRegularFile(Path.of("target/awa/share/jmx/awa-jconsole.jar")));
        try (var libraries = Files.list(Path.of("target/awa/lib"))) {
            assertTrue(libraries.noneMatch(jar -> jar.getFileName().toString().contains("jconsole")));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void explainsAMissingDisplay() throws Exception {
        assertFails("", Exit.CONFIGURATION, "awa: JConsole needs a display, but DISPLAY is not set");
    }

    @Test
    void explainsAMissingServer() throws Exception {
        assertFails("unused.invalid:0", Exit.NO_SERVER, "awa: no server runs with the data directory");
    }

    private void assertFails(String display, int code, String message) throws Exception {
        String program = OperatingSystem.isWindows() ? "bin/jconsole.exe" : "bin/jconsole";
        assumeTrue(Files.exists(JAVA_HOME.resolve(program)), "this JDK has no JConsole");
        Path output = directory.resolve("output.txt");
        ProcessBuilder builder = Launcher.builder(directory, Launcher.command("jconsole", "--data", "data"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", JAVA_HOME.toString());
        builder.environment().put("DISPLAY", display);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES));
            String text = Files.readString(output);
            assertEquals(code, process.exitValue(), text);
            assertTrue(text.contains(message), text);
        } finally {
            process.destroyForcibly();
        }
    }
}
