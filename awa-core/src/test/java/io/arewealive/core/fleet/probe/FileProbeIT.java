package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class FileProbeIT {

    private static final int BLOCK_SIZE = 64 << 10;
    private static final long MAX_BYTES = 4L << 30;

    @TempDir
    Path directory;

    /** The text may begin anywhere, cross the end of a block, and resemble the text before it. */
    @Test
    @Tag("G6")
    void findsTextAtAnyPosition() throws IOException {
        var random = new Random(7);
        var text = new StringBuilder();
        for (int round = 0; round < 2_000; round++) {
            int length = 1 + random.nextInt(12);
            int at = BLOCK_SIZE - 16 + random.nextInt(32);
            if (round % 50 == 0) {
                text.setLength(0);
                random.ints(3L * BLOCK_SIZE / 2, 0, 2).forEach(bit -> text.append((char) ('a' + bit)));
            }
            String wanted =
                    text.substring(at, at + length) + (random.nextBoolean() ? "" : "a".repeat(random.nextInt(9)));
            byte[] bytes = text.toString().getBytes(ISO_8859_1);

            boolean found = FileProbe.contains(
                    Channels.newChannel(new ByteArrayInputStream(bytes)), wanted.getBytes(ISO_8859_1), MAX_BYTES);

            assertEquals(text.toString().contains(wanted), found, "round " + round + ": " + wanted + " at " + at);
        }
    }

    /** Runs in a JVM whose heap is much smaller than the file. */
    @Test
    @Tag("G6")
    @Tag("long")
    void searchesFileLargerThanMemory() throws Exception {
        Path huge = directory.resolve("huge");
        long size = 2L << 30;
        try (var file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.setLength(size);
            file.seek(size - BLOCK_SIZE - 3);
            file.write("needle".getBytes(ISO_8859_1));
        }
        Process program = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-Xmx64m",
                        "-XX:MaxDirectMemorySize=16m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SearchProgram.class.getName(),
                        huge.toString())
                .inheritIO()
                .start();

        assertTrue(program.waitFor(100, TimeUnit.SECONDS));
        assertEquals(0, program.exitValue());
    }

    /** Exits with 0 if the file contains the text. */
    static final class SearchProgram {

        private SearchProgram() {}

        public static void main(String... arguments) throws IOException {
            try (var channel = Files.newByteChannel(Path.of(arguments[0]))) {
                System.exit(FileProbe.contains(channel, "needle".getBytes(ISO_8859_1), MAX_BYTES) ? 0 : 1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "file_exists, file, ",
        "file_exists, directory, ",
        "file_exists, missing, there is no",
        "file_exists, link-out, awa.checks.roots",
        "file_exists, ../outside, awa.checks.roots",
        "file_exists, ../nothing, awa.checks.roots",
        "file_exists, link-up/nothing, awa.checks.roots",
        "file_exists, link-nowhere, awa.checks.roots",
        "file_exists, directory/deep/missing, there is no",
        "file_contains, file, ",
        "file_contains, link, ",
        "file_contains, link-out, awa.checks.roots",
        "file_contains, missing, there is no",
        "file_contains, directory, is a directory",
        "file_contains, pipe, is not a regular file",
        "file_contains, odd, ",
        "file_contains, large, but the limit is",
        "disk, directory, ",
        "disk, link-out, awa.checks.roots",
        "disk, ../outside, awa.checks.roots",
        "disk, missing, there is no",
        "inodes, file, ",
        "inodes, link-up, awa.checks.roots"
    })
    @Tag("G5")
    @Tag("G6")
    void reportsStateOfAnyPathOrReason(String type, String name, String why) throws Exception {
        Path root = Files.createDirectory(directory.resolve("root"));
        Path outside = Files.writeString(directory.resolve("outside"), "text");
        Files.writeString(root.resolve("file"), "some text");
        Files.createDirectory(root.resolve("directory"));
        Files.createSymbolicLink(root.resolve("link"), root.resolve("file"));
        Files.createSymbolicLink(root.resolve("link-out"), outside);
        Files.createSymbolicLink(root.resolve("link-up"), directory);
        Files.createSymbolicLink(root.resolve("link-nowhere"), directory.resolve("nothing"));
        Files.write(root.resolve("odd"), new byte[] {(byte) 0xc3, 0, (byte) 0xff, 't', 'e', 'x', 't', (byte) 0xe2});
        Files.write(root.resolve("large"), new byte[2_000]);
        assertEquals(
                0,
                new ProcessBuilder("mkfifo", root.resolve("pipe").toString())
                        .start()
                        .waitFor());

        Finding found = probe(type, root.resolve(name).toString(), List.of(root), 1_000);

        if (why == null) {
            assertEquals(Finding.RUNNING, found);
        } else {
            assertTrue(found.detail().orElseThrow().contains(why), found::toString);
            assertEquals(
                    type.startsWith("file") && why.equals("there is no") ? StateCode.WRONG_ANSWER : StateCode.UNKNOWN,
                    found.code(),
                    "an unknown state must not cause a repair");
        }
    }

    /** Files of the kernel may have no end, or report a wrong size. */
    @ParameterizedTest
    @CsvSource({"/dev/zero", "/dev/null", "/proc/self/pagemap", "/proc/self/stat"})
    void finishesInTimeForKernelFiles(String file) throws Exception {
        Finding found = probe("file_contains", file, List.of(Path.of("/")), 1 << 20);

        assertTrue(found.detail().isPresent(), found::toString);
    }

    private static Finding probe(String type, String path, List<Path> roots, long maxBytes) throws Exception {
        var settings = new ServiceSettings("x", Map.of("probe", type, "path", path, "check", "text", "min", "0%"));
        try (var threads = new Threads("n1", System::nanoTime);
                var background = new BackgroundThreads(threads, "awa-probe", 1)) {
            var exec = new NodeExec(
                    threads,
                    ExecSettings.NOTHING,
                    new ProgramRunner(threads, System::nanoTime),
                    InstantSource.system());
            var context = new ProbeContext(exec, new ProbeContext.AccessibleFiles(roots, maxBytes), () -> {
                throw new AssertionError("the status is not needed");
            });
            return TimedProbe.run(
                            background,
                            context.initialize(settings.probe(ServiceSettings.probeProviders())),
                            Instant.EPOCH,
                            Duration.ofSeconds(2))
                    .finding();
        }
    }
}
