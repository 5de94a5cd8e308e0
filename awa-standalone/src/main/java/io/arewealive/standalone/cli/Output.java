package io.arewealive.standalone.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An output stream of a command. Unlike a plain {@code PrintStream}, it records the cause of a failed write. */
public final class Output extends PrintStream {

    private final RecordingStream written;

    public Output(OutputStream to, Charset charset) {
        this(new RecordingStream(to, false), charset);
    }

    private Output(RecordingStream written, Charset charset) {
        super(written, false, charset);
        this.written = written;
    }

    /**
     * Creates the stream for a standard stream of this process.
     *
     * @param number the file descriptor: 1 for stdout, 2 for stderr
     */
    public static Output ofProcess(FileDescriptor stream, int number, Charset charset) {
        return new Output(new RecordingStream(new FileOutputStream(stream), isPipe(number)), charset);
    }

    /** Ends the line with LF on every operating system, so that the output does not depend on where a command runs. */
    @Override
    public void println(@Nullable String line) {
        print(line + "\n");
    }

    @Override
    public void println() {
        print("\n");
    }

    /**
     * Returns why the output is incomplete; empty if it is complete, or if the reader closed the pipe, as {@code head}
     * does.
     */
    public Optional<String> failure() {
        flush();
        return Optional.ofNullable(written.failure)
                .filter(failure -> !written.isClosedByReader(failure))
                .map(failure -> String.valueOf(failure.getMessage()));
    }

    private static boolean isPipe(int number) {
        try {
            String target =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/" + number)).toString();
            return target.startsWith("pipe:") || target.startsWith("socket:");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static final class RecordingStream extends FilterOutputStream {

        private final boolean isPipe;
        private @Nullable IOException failure;

        RecordingStream(OutputStream to, boolean isPipe) {
            super(to);
            this.isPipe = isPipe;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                out.write(bytes, from, length);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
                throw e;
            }
        }

        /**
         * Returns true if the write failed because the reader closed the pipe. The message "Broken pipe" may be
         * translated, so any failed write to a pipe counts, with one exception. A write also fails if a non-blocking
         * pipe is full, which is recognized by the word "temporarily" in the message.
         */
        boolean isClosedByReader(IOException why) {
            String message = String.valueOf(why.getMessage());
            return message.contains("Broken pipe") || (isPipe && !message.contains("temporarily"));
        }
    }
}
