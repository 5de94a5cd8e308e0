package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Readability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.WINDOWS)
class WindowsSecretsTest {

    @TempDir
    Path directory;

    @Test
    void warnsOnlyIfOtherUsersCanReadSecret() throws IOException {
        var fixture = new ConfigFixture(directory).file("awa.properties", "awa.snmp.v2c.community=hunter2-hunter2");
        Path file = fixture.home().resolve("awa.properties");
        assertEquals(List.of(), warningsAboutSecrets(fixture));

        Readability.share(file);

        List<String> warnings = warningsAboutSecrets(fixture);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("Everyone can read " + file + ": run icacls"), warnings::toString);
        assertEquals(Optional.empty(), FileOwnerCheck.refusal(file), "other users cannot write it");
    }

    private static List<String> warningsAboutSecrets(ConfigFixture fixture) {
        return fixture.load().warnings().stream()
                .map(Object::toString)
                .filter(warning -> warning.contains("is secret"))
                .toList();
    }
}
