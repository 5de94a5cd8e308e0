package io.arewealive.core.packages.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.Hostile;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts programs from a JVM whose character set lacks most characters, as in a bare container. */
@EnabledOnOs(OS.LINUX)
class WithoutLocaleIT {
    private static final String TEXT = "größe7 \\0101 \\c 日本 🙂\n\n";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"C, US-ASCII", "C, UTF-8", "C.UTF-8, ISO-8859-1"})
    void textReachesProgramsUnchangedOrIsRefused(String locale, String fileEncoding) throws Exception {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dfile.encoding=" + fileEncoding,
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile());
        builder.environment().putAll(Map.of("LC_ALL", locale, "INHERITED", TEXT));
        builder.environment().merge("PATH", "/größe", (path, first) -> first + ":" + path);
        Process process = builder.start();
        try {
            int code = process.onExit().get(5, TimeUnit.MINUTES).exitValue();

            assertEquals(0, code, new String(Files.readAllBytes(home.resolve("log")), UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) throws Exception {
        try (var threads = new Threads("n1", System::nanoTime);
                var runner = new ProgramRunner(threads, System::nanoTime)) {
            assertAll(() -> runsPrograms(runner), () -> stopsPackage(threads), () -> refusesAlteredText(runner));
        }
    }

    private static void runsPrograms(ProgramRunner runner) throws Exception {
        List<String> texts =
                Hostile.names().flatMap(text -> Stream.of(text, text + TEXT)).toList();
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "printf '%s|' \"$GIVEN\" \"$INHERITED\" \"$@\"", "sh"));
        command.addAll(texts);

        var result = runner.run(
                new ProgramCall(command, Optional.empty(), Optional.empty(), Map.of("GIVEN", TEXT), MINUTE, false));

        assertEquals(TEXT + "|" + TEXT + "|" + String.join("|", texts) + "|", result.out());
        assertFalse(Files.exists(Path.of("ran")));
    }

    private static void stopsPackage(Threads threads) throws Exception {
        try (var supervisor = new StopSupervisor(
                threads, Path.of("").toAbsolutePath(), UUID.randomUUID().toString())) {
            supervisor.extendPermission(() -> Optional.of(MINUTE));
            supervisor.register(1, MINUTE, "-", "printf '%s|' größe \"$INHERITED\" \"${PATH%%:*}\"");
            assertEquals(0, supervisor.stop(1, MINUTE));
            assertEquals("größe|" + TEXT + "|/größe|", supervisor.output(1));
            supervisor.unregister(1);
        }
    }

    private static void refusesAlteredText(ProgramRunner runner) {
        String read = System.getenv("INHERITED");
        if (read.contains("\uFFFD")) {
            var refusal =
                    assertThrows(IOException.class, () -> runner.run(ProgramCall.of(List.of("true", read), MINUTE)));
            assertTrue(refusal.getMessage().endsWith("LC_ALL=C.UTF-8"), refusal::toString);
        }
    }
}
