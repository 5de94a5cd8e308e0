package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.base.thread.AsyncLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A {@link StopSupervisor} of this node's previous process, which may still be stopping its work. */
public record PreviousSupervisor(long pid, Path directory) {
    private static final AsyncLogger LOG = AsyncLogger.of(PreviousSupervisor.class);

    /**
     * Finds the supervisor that last used a directory, and tells it not to retry failed stops anymore. This process
     * takes over the retries. Must be called before this process starts its own supervisor in the directory.
     */
    public static Optional<PreviousSupervisor> relieve(String node, Path directory) {
        Optional<PreviousSupervisor> found = Optional.empty();
        try {
            long pid = Long.parseLong(Files.readString(directory.resolve(StopSupervisor.PID), US_ASCII));
            found = Optional.of(new PreviousSupervisor(pid, directory));
            Files.writeString(directory.resolve(StopSupervisor.SUCCESSOR_MARK), "", US_ASCII);
        } catch (IOException | NumberFormatException e) {
            LOG.debug("node={} no previous stop supervisor was notified: {}", node, e.toString());
        }
        return found;
    }

    /**
     * Returns true if the process is still a supervisor for the directory. Reads the arguments from {@code /proc},
     * because {@link ProcessHandle.Info} omits all arguments after an empty one.
     */
    public boolean isRunning() {
        try {
            Path arguments = Path.of("/proc", Long.toString(pid), "cmdline");
            return ascii(Files.readString(arguments, ISO_8859_1)).endsWith(ascii("\0" + directory + "\0"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Removes non-ASCII characters, because their encoding depends on the locale of the previous process. */
    private static String ascii(String text) {
        return text.replaceAll("\\P{ASCII}", "");
    }
}
