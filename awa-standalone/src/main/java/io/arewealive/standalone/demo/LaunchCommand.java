package io.arewealive.standalone.demo;

import io.arewealive.core.base.values.OperatingSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The command that starts another process of AWA.
 *
 * @param command the command without its arguments
 */
public record LaunchCommand(List<String> command) {

    private static final String CLASS_ARCHIVE = "AWA_CDS";

    /** Copies the list. */
    public LaunchCommand {
        command = List.copyOf(command);
    }

    /**
     * Returns a command that starts another process like this one: the start script, or Java with the same class path.
     * On Windows the command is always Java, because killing a batch file would leave its JVM running.
     */
    public static LaunchCommand likeThisProcess(Class<?> main) {
        String home = System.getProperty("awa.home", "");
        Path script = Path.of(home, "bin", "awa");
        if (!home.isEmpty() && !OperatingSystem.isWindows() && Files.isExecutable(script)) {
            return new LaunchCommand(List.of(script.toString()));
        }
        return new LaunchCommand(List.of(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path", ""),
                main.getName()));
    }

    /**
     * Returns true if an environment variable configures the user's own servers, and therefore must not be passed to
     * the demo's servers.
     */
    static boolean isOfUser(String variable) {
        return variable.startsWith("AWA_") && !variable.equals(CLASS_ARCHIVE);
    }
}
