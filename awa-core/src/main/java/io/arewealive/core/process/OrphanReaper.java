package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.process.guard.ShellFinder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Kills the programs that would outlive this process, however this process exits.
 *
 * <p>A helper shell kills them when the pipe between this process and the shell closes. The shell is started with the
 * first program, and replaced when it has exited or no longer reads from the pipe. Thread-safe.
 */
final class OrphanReaper implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(OrphanReaper.class);

    /**
     * The maximum number of lines that have been sent to the shell but not yet read by it. Even the smallest pipe
     * buffer holds this many lines.
     */
    private static final int MAX_UNREAD_LINES = 64;

    private static final int MAX_WAITS = 2_000;

    private final String node;
    private final ShellFinder shells;
    private final Set<String> running = new LinkedHashSet<>();
    private Optional<Process> shell = Optional.empty();
    private int unread;
    private boolean hasWarned;
    private boolean closed;

    OrphanReaper(String node, ShellFinder shells) {
        this.node = node;
        this.shells = shells;
    }

    /** Registers a program. Must be called before the program starts. */
    synchronized void register(String id) throws InterruptedException {
        running.add(id);
        if (!send("run " + id)) {
            replace();
        }
    }

    /** Unregisters a program that has exited; processes that it left running are not killed. */
    synchronized void unregister(String id) {
        if (running.remove(id)) {
            try {
                if (!send("over " + id)) {
                    replace();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void replace() throws InterruptedException {
        if (closed) {
            return;
        }
        // Kill the old shell. If it is merely slow and not dead, it would later kill programs that should keep running.
        shell.ifPresent(Process::destroyForcibly);
        try {
            shell = Optional.of(shells.start(
                    "awa-reaper of " + node, OrphanReaper.class, "reaper.sh", "", ProcessBuilder.Redirect.PIPE));
            unread = 0;
            String groups = Cgroup.parent().map(Object::toString).orElse("");
            boolean accepted = send("groups " + groups);
            for (String id : running) {
                accepted &= send("run " + id);
            }
            if (!accepted) {
                throw new IOException("it does not read its input");
            }
        } catch (IOException e) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.warn(
                        "node={} no helper shell watches this process ({}): if this process is killed, its child processes keep running",
                        node,
                        e.getMessage());
            }
        }
    }

    /** Sends a line to the shell. Returns false if no running shell has accepted it. */
    private boolean send(String line) throws InterruptedException {
        if (shell.filter(process -> process.toHandle().isAlive()).isEmpty()) {
            // The shell has exited. Check this explicitly, because a write to a dead shell does not always fail. The
            // write succeeds if a running program still holds the read end of the pipe.
            return false;
        }
        try {
            InputStream read = shell.get().getInputStream();
            for (int i = 0; i < MAX_WAITS; i++) {
                unread -= (int) read.skip(read.available());
                if (unread < MAX_UNREAD_LINES) {
                    write(shell.get(), line);
                    unread++;
                    return true;
                }
                Thread.sleep(1);
            }
        } catch (IOException e) {
            // the shell has exited
        }
        return false;
    }

    private static void write(Process shell, String line) throws IOException {
        OutputStream pipe = shell.getOutputStream();
        pipe.write((line + "\n").getBytes(US_ASCII));
        pipe.flush();
    }

    /** Closes the pipe. The shell then kills the programs that are still registered, if there are any. */
    @Override
    public synchronized void close() {
        closed = true;
        shell.ifPresent(process -> {
            try (OutputStream pipe = process.getOutputStream()) {
                pipe.flush();
            } catch (IOException e) {
                // the shell has already exited
            }
        });
        shell = Optional.empty();
    }
}
