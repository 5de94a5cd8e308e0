package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.config.ConfigException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Small files that could exhaust the heap or the stack. */
class OversizedSettingsTest {
    private static final String START = "awa.services.web.start";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"1e999999999", "1e-999999999"})
    void refusesAPortWithAHugeExponent(String port) {
        assertRefused("cluster_info.json", "{\"my_port\":" + port + "}", "my_port");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", ""})
    void refusesSettingsThatEachReferTenTimesToThePreviousOne(String first) {
        var file = new StringBuilder("awa.workers.w0.command=" + first + "\n");
        for (int i = 1; i < 30; i++) {
            file.append(
                    "awa.workers.w" + i + ".command=" + ("${awa.workers.w" + (i - 1) + ".command}").repeat(10) + "\n");
        }

        assertRefused("awa.properties", file.toString(), "use fewer references");
    }

    static Stream<String> longCommands() {
        return Stream.of("sudo " + "-a ".repeat(2_000) + "systemctl start web", "\"" + "a ".repeat(12_000) + "a");
    }

    @ParameterizedTest
    @MethodSource("longCommands")
    void readsALongCommand(String command) {
        var fixture = new ConfigFixture(directory)
                .file(
                        "awa.properties",
                        "awa.services.web.probe=tcp",
                        "awa.services.web.port=80",
                        START + "=" + command);

        assertEquals(List.of(), fixture.problems());
        assertEquals(Optional.of(command), fixture.find(START));
    }

    private void assertRefused(String name, String content, String cause) {
        var refused = assertThrows(ConfigException.class, new ConfigFixture(directory).file(name, content)::load);

        assertTrue(String.valueOf(refused.getMessage()).contains(cause), refused::getMessage);
    }
}
