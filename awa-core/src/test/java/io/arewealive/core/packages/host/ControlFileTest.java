package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.SavedAs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlFileTest {

    private static final String TEXT = """
            # Größe
            START=systemctl start web

            stop = systemctl stop web
            status: curl -fs http://127.0.0.1/ \\
                | grep -q '^ok\\.$'
            """;

    private static final String PLAIN = "start=a\nstop=b\nstatus=c\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void readsFileSavedByAnyEditor(SavedAs form) throws IOException {
        Path file = form.write(directory.resolve("web.properties"), TEXT);

        assertEquals(
                Map.of(
                        "start",
                        "systemctl start web",
                        "stop",
                        "systemctl stop web",
                        "status",
                        "curl -fs http://127.0.0.1/ | grep -q '^ok\\.$'"),
                ControlFile.read(file).properties());
    }

    private ControlFile read(String further) throws IOException {
        return ControlFile.read(Files.writeString(directory.resolve("web.properties"), PLAIN + further));
    }

    private static void assertWarning(ControlFile file, String text) {
        assertEquals(1, file.warnings().size(), file.warnings()::toString);
        assertTrue(file.warnings().get(0).contains(text), file.warnings()::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"stop_timeout=1;stop_timeout=2", "STOP_TIMEOUT=1;stop_timeout=2", "stop_timeout=2;STOP_TIMEOUT=1"
            })
    void lastLineInLowerCaseAppliesWithWarning(String lines) throws IOException {
        ControlFile file = read(lines.replace(';', '\n'));

        assertEquals("2", file.properties().get("stop_timeout"));
        assertWarning(file, "stop_timeout= more than once, and stop_timeout=2 applies");
    }

    @Test
    void ignoresUndecodableBytesInComment() throws IOException {
        Path file = Files.write(
                directory.resolve("web.properties"), ("# Größe\n" + PLAIN).getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                Map.of("start", "a", "stop", "b", "status", "c"),
                ControlFile.read(file).properties());
        assertEquals(List.of(), ControlFile.read(file).warnings());
    }

    @Test
    void rejectsCommandWithUndecodableBytes() throws IOException {
        Path file = Files.write(
                directory.resolve("web.properties"), ("fence=größe\n" + PLAIN).getBytes(StandardCharsets.ISO_8859_1));

        assertEquals(
                file + " cannot be read in line 1: it contains bytes that are not valid UTF-8; save the file in UTF-8",
                assertThrows(IOException.class, () -> ControlFile.read(file)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\\"", "\\$", "\\.", "\\ ", "\\n", "\\t", "\\b", "\\u", "\\#", "\\:"})
    void backslashInACommandReachesTheShell(String escape) throws IOException {
        ControlFile file = read("FENCE = rm -rf my" + escape + "site");

        assertEquals("rm -rf my" + escape + "site", file.properties().get("fence"));
        assertEquals(List.of(), file.warnings());
    }

    @Test
    void continuedCommandKeepsALineThatLooksLikeAComment() throws IOException {
        assertEquals("a && ! b", read("fence = a && \\\n  ! b").properties().get("fence"));
    }

    @Test
    void escapedSpaceAtTheEndOfALineDoesNotContinueIt() throws IOException {
        assertEquals("5", read("fence = a \\ \nstop_timeout = 5").properties().get("stop_timeout"));
    }

    @Test
    void longCommandWithAnUnclosedQuoteIsKept() throws IOException {
        String command = "\"" + "a ".repeat(30_000) + "a";

        assertEquals(command, read("fence=" + command).properties().get("fence"));
    }

    @Test
    void doubledBackslashAndOneInCommentCauseNoWarning() throws IOException {
        ControlFile file = read("# \\\"\nfence = grep a\\\\.b \\\n x");

        assertEquals("grep a\\.b x", file.properties().get("fence"));
        assertEquals(List.of(), file.warnings());
    }

    /** The program may be on a disk that only the node with the package has. */
    @Test
    void warnsOfQuotedCommandUnlessProgramExists() throws IOException {
        Path program = directory.resolve("my program");
        String line = "fence=\"" + program.toString().replace('\\', '/') + "\"";
        assertWarning(read(line), "fence= with quotes around the whole line");

        Files.createFile(program);

        assertEquals(List.of(), read(line).warnings());
    }

    @Test
    void namesTheEncodingIfItHidesTheCommands() throws IOException {
        Path file = Files.write(directory.resolve("web.properties"), PLAIN.getBytes(StandardCharsets.UTF_16LE));

        var refused = assertThrows(IOException.class, () -> ControlFile.read(file));

        assertTrue(String.valueOf(refused.getMessage()).endsWith("save the file in UTF-8"), refused::toString);
    }

    @Test
    void warnsOfAStatusThatOnlyAsksTheFloatingAddress() throws IOException {
        String file = "start=a\nstop=b\nip_1=127.0.0.5\nstatus=";
        for (String status : List.of("curl -f http://127.0.0.5/", "/usr/bin/pg_isready -h 127.0.0.5 || exit 1")) {
            assertTrue(warningsOf(file + status).contains("also passes on a standby"), status);
        }
        for (String status : List.of(
                "curl -f http://127.0.0.51/", "ip address | grep 127.0.0.5", "ping -c1 127.0.0.5 && test -e flag")) {
            assertEquals("", warningsOf(file + status));
        }
    }

    private String warningsOf(String text) throws IOException {
        return String.join(
                "",
                ControlFile.read(Files.writeString(directory.resolve("web.properties"), text))
                        .warnings());
    }
}
