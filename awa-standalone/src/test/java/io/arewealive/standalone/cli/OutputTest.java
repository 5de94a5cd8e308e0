package io.arewealive.standalone.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;

import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.Reading;
import io.arewealive.standalone.CommandFixture;
import io.arewealive.standalone.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** If a command cannot write its whole output, its exit code says so, whatever the command and the stream. */
class OutputTest {

    @TempDir
    Path home;

    private CommandFixture awa;

    @BeforeEach
    void setUp() {
        awa = new CommandFixture(home);
        var value = KvValue.of("x".repeat(100_000));
        when(awa.servers.keyValue.get(eq("k"), any(), any()))
                .thenReturn(new Reading.Found<>(
                        Optional.of(new KvEntry("k", value, 1, 0)), 1, Consistency.LOCAL, Optional.of(Duration.ZERO)));
    }

    /** The help of every command, and commands that print data in each of the possible ways. */
    static Stream<String> lines() {
        CommandLine all = Main.commands(
                new CommandFixture(Path.of("")).shell(new ByteArrayOutputStream(), new ByteArrayOutputStream()));
        List<String> lines = new ArrayList<>(List.of(
                "--version",
                "help",
                "help kv",
                "status",
                "status --json",
                "status --watch=1ms",
                "status --watch=1ms --json",
                "kv get k",
                "kv get k --raw",
                "kv get k --json",
                "config rules",
                "config rules --json",
                "config check",
                "mib",
                "nagios config",
                "nagios config --icinga",
                "generate-completion"));
        addHelp(lines, all, "");
        return lines.stream();
    }

    private static void addHelp(List<String> lines, CommandLine command, String words) {
        command.getSubcommands().forEach((word, next) -> {
            lines.add(words + word + " --help");
            addHelp(lines, next, words + word + " ");
        });
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("lines")
    void failsWhenOutputIsTruncated(String line) {
        for (int capacity : line.endsWith("--help") ? new int[] {1} : new int[] {0, 1, 10}) {
            var err = new ByteArrayOutputStream();

            int code = run(line, new Full(capacity, "No space left on device"), err);

            assertEquals(line.matches("(status|check|local-check)( --.*)?") ? 3 : 1, code, line);
            assertTrue(err.toString(StandardCharsets.UTF_8).contains("No space left on device"), err::toString);
        }
    }

    @Test
    void failsWhenNoticeIsLost() {
        assertEquals(0, run("kv get k --local", new ByteArrayOutputStream(), new ByteArrayOutputStream()));
        assertEquals(1, run("kv get k --local", new ByteArrayOutputStream(), new Full(3, "No space left on device")));
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("lines")
    void succeedsWhenReaderClosesPipe(String line) {
        var err = new ByteArrayOutputStream();

        int code = run(line, new Full(0, "Broken pipe"), err);

        assertEquals("0 ", code + " " + err.toString(StandardCharsets.UTF_8), line);
    }

    private int run(String line, OutputStream out, OutputStream err) {
        String[] arguments = line.split(" ");
        return Main.commands(awa.shell(out, err), arguments).execute(arguments);
    }

    /** Simulates a disk with this much free space, or a pipe that is closed after this many bytes. */
    private static final class Full extends OutputStream {

        private final String reason;
        private int capacity;

        Full(int capacity, String reason) {
            this.capacity = capacity;
            this.reason = reason;
        }

        @Override
        public void write(int single) throws IOException {
            if (capacity == 0) {
                throw new IOException(reason);
            }
            capacity--;
        }
    }
}
