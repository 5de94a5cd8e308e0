package io.arewealive.standalone.bundle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads the tail of a server's log, provided that the server's stderr goes to a file or to the systemd journal. */
public final class ServerLog {

    private static final int MAX_BYTES = 512 << 10;
    private static final long TIMEOUT_SECONDS = 5;

    private ServerLog() {}

    /** Returns the tail of a process's log, or the reason why the log is unavailable. */
    public static String tail(long pid) {
        Path stderr = Path.of("/proc", Long.toString(pid), "fd", "2");
        try {
            return Files.isRegularFile(stderr) ? end(stderr) : journal(pid);
        } catch (IOException e) {
            return "not available: " + e + "\n";
        }
    }

    private static String end(Path file) throws IOException {
        try (var channel = FileChannel.open(file)) {
            long from = Math.max(0, channel.size() - MAX_BYTES);
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES, channel.size() - from));
            while (bytes.hasRemaining() && channel.read(bytes, from + bytes.position()) >= 0) {
                // Read until the buffer is full, or until the end of a file that was truncated meanwhile.
            }
            return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8);
        }
    }

    private static String journal(long pid) throws IOException {
        return journal(List.of("journalctl", "--no-pager", "-q", "-n", "2000", "-o", "short-iso", "_PID=" + pid));
    }

    /**
     * Runs the command that prints the journal, and returns the end of its output. The output goes to a file, because
     * reading from a pipe has no time limit.
     */
    static String journal(List<String> command) throws IOException {
        Path output = Files.createTempFile("awa-journal-", ".txt");
        try {
            Process process;
            try {
                process = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
            } catch (IOException e) {
                return "the server writes its log neither to a file nor to the journal; check where its stderr is"
                        + " redirected\n";
            }
            return awaitOutput(process, output);
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static String awaitOutput(Process process, Path output) throws IOException {
        try {
            process.getOutputStream().close();
            boolean hasExited = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            String text = end(output);
            if (!hasExited) {
                return text + "incomplete: journalctl did not finish within " + TIMEOUT_SECONDS + " s\n";
            }
            return text.isEmpty()
                    ? "the journal has no entries of this process; check where its stderr is redirected\n"
                    : text;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted\n";
        } finally {
            process.destroyForcibly();
        }
    }
}
