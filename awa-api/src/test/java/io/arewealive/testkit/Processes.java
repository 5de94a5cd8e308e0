package io.arewealive.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends signals to processes, and reads their state from the kernel. */
public final class Processes {

    private static final Path PROC = Path.of("/proc");

    private Processes() {}

    /**
     * Returns whether a process has ended, even if its parent has not collected its exit status yet.
     *
     * <p>{@link ProcessHandle#isAlive()} and {@link Process#isAlive()} return true until then, which is a moment later. A test that is
     * notified of the end in another way must not use them.
     */
    public static boolean hasEnded(ProcessHandle process) {
        if (!Files.isDirectory(PROC.resolve("self"))) {
            return process.onExit().isDone() || !process.isAlive();
        }
        return "ZX".indexOf(state(PROC.resolve(Long.toString(process.pid())))) >= 0 || !process.isAlive();
    }

    /**
     * Sends a signal, and returns whether the process existed.
     *
     * <p>After {@code STOP}, waits until all threads are suspended. Linux delivers the signal to one thread, and the others continue until
     * that one gets a processor, which on a busy machine is long enough to answer a request.
     */
    public static boolean signal(long pid, String signal) {
        try {
            Process kill = new ProcessBuilder("kill", "-" + signal, Long.toString(pid)).start();
            if (kill.onExit().join().exitValue() != 0) {
                return false;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (signal.equals("STOP")) {
            await("process " + pid + " is suspended")
                    .atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> isSuspended(pid));
        }
        return true;
    }

    /** A thread that waits for a disk or a child in state {@code D} is suspended as it leaves the kernel, once another thread is. */
    private static boolean isSuspended(long pid) {
        try (Stream<Path> threads = Files.list(PROC.resolve(pid + "/task"))) {
            String states = threads.map(thread -> String.valueOf(state(thread))).collect(Collectors.joining());
            return states.matches("[TDZX]*");
        } catch (IOException | UncheckedIOException e) {
            return true; // the process has ended, or the system has no /proc
        }
    }

    private static char state(Path task) {
        try {
            String stat = Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
            return stat.charAt(stat.lastIndexOf(')') + 2);
        } catch (IOException e) {
            return 'X'; // it no longer exists
        }
    }
}
