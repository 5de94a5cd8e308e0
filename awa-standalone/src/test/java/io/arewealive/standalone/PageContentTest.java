package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException.Reason;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import io.arewealive.status.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Asserts that what the documentation says about messages, settings and exit codes agrees with the program. */
class PageContentTest {

    private static final Path DOCS = Path.of("../docs");
    /** A line of a settings file, even if it is commented out. */
    private static final Pattern SETTING = Pattern.compile("(?m)^#?(awa\\.[\\w.-]+)=(.*)$");

    @Test
    void troubleshootingHasOneHeadingForEachCode() throws IOException {
        assertEquals(
                Stream.of(ProblemCode.values())
                        .map(code -> "### " + code.word())
                        .sorted()
                        .toList(),
                Files.readAllLines(DOCS.resolve("troubleshooting.md")).stream()
                        .filter(line -> line.startsWith("### "))
                        .sorted()
                        .toList());
    }

    /**
     * The service manager must restart a server that fails because of a temporary condition, as during boot, but not one that needs an
     * operator.
     */
    @Test
    void unitRestartsServerAfterTemporaryFailure() throws IOException {
        List<String> unit = Files.readAllLines(Path.of("../packaging/src/root/usr/lib/systemd/system/awa.service"));
        String permanent = unit.stream()
                .filter(line -> line.startsWith("RestartPreventExitStatus="))
                .findFirst()
                .orElseThrow();

        var temporary = EnumSet.of(Reason.IN_USE, Reason.NOT_YET, Reason.PORT_IN_USE, Reason.DATA_NOT_WRITABLE);
        for (Reason reason : EnumSet.complementOf(EnumSet.of(Reason.NOT_EMPTY))) { // no server reports that reason
            assertEquals(
                    !temporary.contains(reason),
                    permanent.matches(".*\\b" + reason.exitCode() + "\\b.*"),
                    reason::toString);
        }
        assertFalse(permanent.matches(".*\\b1\\b.*"), "a JVM that temporarily lacks memory exits with 1");
        assertTrue(unit.containsAll(List.of("StartLimitIntervalSec=0", "Restart=on-failure")), unit::toString);
    }

    /** For example, a comment after a value would become a part of the value. */
    @Test
    void showsOnlyValidSettings() throws IOException {
        List<String> errors = new ArrayList<>();
        int settings = 0;
        List<Path> pages = new ArrayList<>(List.of(Path.of("../README.md")));
        try (Stream<Path> docs = Files.list(DOCS)) {
            docs.filter(Files::isRegularFile).forEach(pages::add);
        }
        for (Path page : pages) {
            var lines = SETTING.matcher(Files.readString(page));
            while (lines.find()) {
                settings++;
                problemOf(lines.group(1), lines.group(2)).ifPresent(why -> errors.add(page + ": " + why));
            }
        }

        assertEquals(List.of(), errors);
        assertTrue(settings > 10, "only " + settings + " settings were found: this test reads the wrong files");
    }

    private static Optional<String> problemOf(String key, String value) {
        Optional<KeySpec<?>> spec = Catalogue.find(key);
        if (spec.isEmpty()) {
            return Optional.of(key + " is not a setting");
        }
        try {
            if (!value.contains("${")) {
                spec.get().type().parse(value);
            }
            return value.contains("  #") ? Optional.of(key + " has a comment in its value") : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(key + ": " + e.getMessage());
        }
    }
}
