package io.arewealive.core.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The output of a program that may leave processes running. Relay processes store the first 4 MiB of each stream in
 * files of this directory.
 *
 * @param directory a temporary directory
 */
record RelayedOutput(Path directory) implements AutoCloseable {

    private static final long POLL_MILLIS = 2;

    static RelayedOutput create() throws IOException {
        return new RelayedOutput(Files.createTempDirectory("awa-run"));
    }

    /**
     * Waits up to the given time until both streams are closed. They stay open while a process that was left running
     * can still write.
     */
    void await(Duration most, LongSupplier nanos) throws InterruptedException {
        long began = nanos.getAsLong();
        while (!(hasEnded("1") && hasEnded("2")) && nanos.getAsLong() - began < most.toNanos()) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean hasEnded(String stream) {
        return Files.exists(directory.resolve(stream + ".end"));
    }

    String out() throws IOException {
        return read("1");
    }

    String err() throws IOException {
        return read("2");
    }

    private String read(String stream) throws IOException {
        try {
            var output = new ProgramOutput(Files.newInputStream(directory.resolve(stream + ".text")));
            output.read();
            return output.text();
        } catch (NoSuchFileException e) {
            return ""; // nothing has been written yet
        }
    }

    /** Removes the files; the relays continue without them. */
    @Override
    public void close() {
        for (String stream : new String[] {"1", "2"}) {
            for (String end : new String[] {"", ".text", ".end"}) {
                delete(directory.resolve(stream + end));
            }
        }
        delete(directory);
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            // ignore: a relay has just created another file, so a few bytes remain in the temporary directory
        }
    }
}
