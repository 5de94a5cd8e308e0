package io.arewealive.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the state of processes from the kernel. */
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
        try {
            String stat = Files.readString(PROC.resolve(process.pid() + "/stat"));
            char state = stat.charAt(stat.lastIndexOf(')') + 2);
            return state == 'Z' || state == 'X' || !process.isAlive();
        } catch (IOException e) {
            return true; // the process no longer exists
        }
    }
}
