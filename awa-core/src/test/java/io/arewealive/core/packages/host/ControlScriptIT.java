package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.process.ToolPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(OS.LINUX)
class ControlScriptIT {

    private static final String SCRIPT = """
            #!/bin/sh
            printf '%s|' "$#" "$1" "$AWA_PACKAGE" "$AWA_NODE" >>"$SAID"
            [ "$1" = stop ]
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#names")
    void stopCommandRunsOnlyControlScript(String name) throws Exception {
        Path scripts = Files.createDirectory(directory.resolve("scripts"));
        assertTrue(Files.writeString(scripts.resolve(name), SCRIPT).toFile().setExecutable(true));
        ControlScript script = ControlScript.find(scripts, name, name).orElseThrow();
        PackageToken run = PackageToken.of(7, 0, Optional.empty(), "n", (number, end) -> directory.resolve(end));
        Path output = directory.resolve("said");
        var builder = new ProcessBuilder("/bin/sh", "-c", script.stopLine(run)).directory(directory.toFile());
        builder.environment().put("SAID", output.toString());

        assertEquals(0, builder.start().waitFor());

        String names = name + "|" + name + "|";
        assertEquals("1|stop|" + names + "1|status|" + names, Files.readString(output));
        assertFalse(Files.exists(directory.resolve("ran")));
    }

    /**
     * {@code systemctl is-active} also ends with 3 while a unit is being stopped. If that counted as stopped, another node would start the
     * package too early. The first call gets no answer from systemd.
     */
    @ParameterizedTest
    @CsvSource({"active,0", "inactive,1", "failed,1", "deactivating,4", "activating,4", "reloading,0"})
    void statusDistinguishesStoppingFromStopped(String state, int expected) throws Exception {
        Path programs = Files.createDirectory(directory.resolve("bin"));
        Path systemctl = Files.writeString(programs.resolve("systemctl"), """
                #!/bin/sh
                [ -e "$0.answers" ] || { touch "$0.answers"; exit 1; }
                case "$1 $STATE" in
                 "show "*) echo "$STATE" ;;
                 "is-active active" | "is-active reloading") exit 0 ;;
                 *) exit 3 ;;
                esac
                """);
        assertTrue(systemctl.toFile().setExecutable(true));
        Path file = Files.writeString(
                directory.resolve("web.properties"), "start=true\nstop=true\nstatus=systemctl is-active --quiet web\n");
        var status = new ProcessBuilder("/bin/sh", "-c", ControlFile.read(file).line("status"));
        status.environment().put("PATH", programs + ":" + System.getenv("PATH"));
        status.environment().put("STATE", state);

        assertEquals(expected, status.start().waitFor());
    }

    @ParameterizedTest
    @CsvSource({"0, Running", "1, Stopped", "2, Degraded", "3, Failed", "126, NotInstalled", "127, NotInstalled"})
    void decodes_the_exit_code_of_status(int code, String state, @TempDir Path home) throws Exception {
        Path file = Files.writeString(home.resolve("db"), "#!/bin/sh\nexit " + code);
        assertTrue(file.toFile().setExecutable(true));
        try (var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            assertEquals(
                    state,
                    ControlScript.find(home, "db", "n1")
                            .orElseThrow()
                            .status(programs.exec(), PackageToken.NONE, Duration.ofMinutes(1))
                            .getClass()
                            .getSimpleName());
        }
    }
}
