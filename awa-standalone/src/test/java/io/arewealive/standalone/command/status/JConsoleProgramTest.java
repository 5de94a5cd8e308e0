package io.arewealive.standalone.command.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.jconsole.LocalConnectorProvider;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JConsoleProgramTest {

    private static final String JCONSOLE = OperatingSystem.isWindows() ? "jdk/bin/jconsole.exe" : "jdk/bin/jconsole";

    @TempDir
    Path root;

    @Test
    void asksForAJdkIfJavaHasNoJConsole() {
        var failure = assertThrows(CommandFailed.class, this::find);

        assertEquals(Exit.CONFIGURATION, failure.exitCode());
        assertTrue(failure.getMessage().contains("has no JConsole; install a full JDK"), failure::getMessage);
    }

    @Test
    void namesAMissingPlugin() throws IOException {
        create(JCONSOLE);

        var failure = assertThrows(CommandFailed.class, this::find);

        assertTrue(failure.getMessage().contains("awa-jconsole.jar is missing"), failure::getMessage);
    }

    @Test
    void keepsThePasswordOffTheCommandLine() throws IOException {
        create(JCONSOLE);
        create("awa/share/jmx/awa-jconsole.jar");

        ProcessBuilder process = find().processFor(new RemoteServer("127.0.0.1:1", "monitor", "not-for-others"));

        assertEquals(root.resolve(JCONSOLE).toString(), process.command().get(0));
        assertFalse(process.command().toString().contains("not-for-others"));
        assertEquals("not-for-others", process.environment().get(LocalConnectorProvider.PASSWORD_VARIABLE));
    }

    private void create(String name) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.createFile(root.resolve(name));
    }

    private JConsoleProgram find() {
        Map<String, String> properties = Map.of(
                "java.home", root.resolve("jdk").toString(),
                "awa.home", root.resolve("awa").toString());
        return JConsoleProgram.find(new Sources(properties, Map.of("DISPLAY", ":0"), root, root, () -> "db-1"));
    }
}
