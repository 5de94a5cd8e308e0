package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Starts child processes and kills them when this JVM shuts down. */
public final class ChildProcesses {

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill-children"));
    }

    private ChildProcesses() {}

    public static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        RUNNING.removeIf(each -> !each.isAlive());
        RUNNING.add(process);
        return process;
    }

    /** Runs a command and waits for its end. The exception for an exit code other than 0 contains its output. */
    public static void run(String... command) throws IOException, InterruptedException {
        run(Set.of(0), command);
    }

    /** Runs a command that may exit with any of these codes, and returns its output. */
    public static String run(Set<Integer> expectedCodes, String... command) throws IOException, InterruptedException {
        var process = start(new ProcessBuilder(command).redirectErrorStream(true));
        String output = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (!expectedCodes.contains(code)) {
            throw new IllegalStateException(
                    String.join(" ", command) + " exited with code " + code + ": " + output.strip());
        }
        return output;
    }

    public static void signal(Process process, String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    public static void terminate(Process process, Duration timeout) {
        try {
            process.destroyForcibly().waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
