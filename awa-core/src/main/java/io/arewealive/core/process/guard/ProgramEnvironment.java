package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Defines what programs inherit from this process: its environment without the variables meant only for AWA, and the
 * default action for SIGHUP. The launcher ignores that signal, and its child processes would inherit that.
 */
public final class ProgramEnvironment {

    /** The system property with the names of the variables that the launcher script has set for the JVM. */
    static final String LAUNCHER_VARIABLES = "io.arewealive.launcher.variables";

    private static final String SETTINGS_PREFIX = "AWA_";
    private static final Path PROCESS_STATUS = Path.of("/proc/self/status");
    private static final List<String> DEFAULT_HANGUP = List.of("env", "--default-signal=HUP");
    private static final long TIMEOUT_SECONDS = 5;
    private static final List<String> PREFIX = isHangupIgnored() && canReset() ? DEFAULT_HANGUP : List.of();

    private ProgramEnvironment() {}

    /** Removes the variables that programs must not inherit. */
    public static void clean(Map<String, String> environment) {
        environment.keySet().removeIf(name -> name.startsWith(SETTINGS_PREFIX));
        environment
                .keySet()
                .removeAll(List.of(System.getProperty(LAUNCHER_VARIABLES, "").split(",", -1)));
    }

    /**
     * Returns the command prefix that restores the default action for SIGHUP in a program; empty if the signal is not
     * ignored, or if this machine cannot reset it.
     */
    public static List<String> prefix() {
        return PREFIX;
    }

    private static boolean isHangupIgnored() {
        try {
            return Files.readString(PROCESS_STATUS, US_ASCII)
                    .lines()
                    .filter(line -> line.startsWith("SigIgn:"))
                    .anyMatch(line -> (Character.digit(line.charAt(line.length() - 1), 16) & 1) != 0);
        } catch (IOException e) {
            return false; // not Linux
        }
    }

    private static boolean canReset() {
        try {
            Process tried = new ProcessBuilder("env", "--default-signal=HUP", "true")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return tried.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && tried.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
