package io.arewealive.standalone.clustd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.failover.hook.ScriptDriver;
import io.arewealive.core.failover.hook.ScriptDriver.Script;
import io.arewealive.core.settings.DriverSettings;
import io.arewealive.failover.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("C9")
class ClustdFileTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The example configuration of clustd's shell driver. */
    private static final String CONFIG = """
            host: ws://127.0.0.1:3001
            secret: 'cluster secret'
            script:
              shell: /bin/bash
              cwd: .
              start: ./start.sh
              stop: ./stop.sh
              env:
                MY_VAR: 2
            """;

    @TempDir
    Path home;

    @Test
    void readsFileOfClustdUnchanged() throws IOException {
        Script script = read(CONFIG);

        assertEquals(List.of("/bin/bash", "-c", "./start.sh"), script.start());
        assertEquals(List.of("/bin/bash", "-c", "./stop.sh"), script.stop());
        assertEquals(
                Optional.of(home.toRealPath()),
                Optional.of(script.directory().orElseThrow().toRealPath()));
        assertEquals(Map.of("MY_VAR", "2"), script.environment());
        assertEquals(MINUTE, script.timeout());
    }

    @Test
    void createsDriverFromSettingsOfServer() throws IOException {
        Path file = Files.writeString(home.resolve("config.yml"), CONFIG);

        Driver driver = new DriverSettings("web", Map.of("kind", "clustd", "file", file.toString())).create();

        assertEquals(ScriptDriver.class, driver.getClass());
    }

    @Test
    void keepsValuesAsWritten() throws IOException {
        Script script = read("""
                script:
                  start: |
                    echo one
                    echo "$MODE"
                  stop: "true"
                  env: {MODE: 010, SURE: yes, NOTHING: , PATH.LIKE: 'a: b'}
                """);

        assertEquals("echo one\necho \"$MODE\"\n", script.start().get(2));
        assertEquals(Map.of("MODE", "010", "SURE", "yes", "NOTHING", "", "PATH.LIKE", "a: b"), script.environment());
        assertEquals("/bin/sh", script.start().get(0));
        assertEquals(ScriptDriver.DEFAULT_TIMEOUT, Duration.ofSeconds(10), "as in clustd");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster: {id: cm-1}             | script.start is missing",
                "script: {start: a}              | script.stop is missing",
                "script: {start: a, stop: [b]}   | script.stop must be a single value",
                "script: {start: a, stpo: b}     | script.stpo is not a setting of clustd's shell driver",
                "script: {start: a               | line 2: ",
                "''                              | script.start is missing",
            })
    void reportsInvalidSettingsByName(String text, String expected) {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> read(text + "\n"))
                .getMessage());

        assertTrue(message.startsWith(home.resolve("config.yml") + ": " + expected), message);
    }

    @Test
    void refusesALargeFileWithoutParsingIt() {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> read("a".repeat(4 << 20)))
                .getMessage());

        assertTrue(message.contains("it has more than 3 MiB"), message);
    }

    @Test
    void refusesDeepNesting() {
        String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> read("[".repeat(30_000)))
                .getMessage());

        assertTrue(message.contains("nested more than 100 levels"), message);
    }

    private Script read(String text) throws IOException {
        return new ClustdFile(Files.writeString(home.resolve("config.yml"), text)).script(MINUTE);
    }
}
