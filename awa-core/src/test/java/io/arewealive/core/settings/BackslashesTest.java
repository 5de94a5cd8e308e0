package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.values.PropertyLine;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The backslashes in a settings file. */
class BackslashesTest {
    private static final String COMMAND = "awa.services.web.command";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {"grep '\\bready' f", "rm -rf my\\ site", "printf 'a\\n'", "echo \\\"a\\\"", "sed 's/a/\\u&/' f"})
    void commandReachesTheShellAsTyped(String command) {
        assertEquals(Optional.of(command), find(COMMAND + " = " + command, COMMAND));
        assertEquals(Optional.of(command), find("export AWA_SERVICES_WEB_COMMAND=" + command, COMMAND));
    }

    @Test
    void doubledBackslashUnicodeEscapeAndContinuedLineKeepTheirMeaning() {
        assertEquals(
                Optional.of("grep a\\.\u00fc  f"),
                find(COMMAND + "=grep a\\\\.\\u00fc \\\r\n# why\r\n\\u0020f\\", COMMAND));
    }

    @Test
    void otherValuesReadBackAsTheJdkWritesThem() throws IOException {
        String characters = "ab \t\n\r\\:=#!'\"u0\u00fc$";
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            String value = random.ints(8, 0, characters.length())
                    .mapToObj(index -> characters.substring(index, index + 1))
                    .collect(Collectors.joining("", "", "z"));
            var written = new Properties();
            written.setProperty(value, value);
            var file = new StringWriter();
            written.store(file, "comment");

            List<String> read = PropertyLine.parse(file.toString(), true).stream()
                    .map(line -> PropertyLine.text(line.key()) + "=" + PropertyLine.text(line.value()))
                    .toList();

            assertEquals(List.of(value + "=" + value), read, "seed " + seed);
        }
    }

    private Optional<String> find(String line, String key) {
        return new ConfigFixture(directory)
                .file("awa.properties", "awa.services.web.probe=command", line)
                .find(key);
    }
}
