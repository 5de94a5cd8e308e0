package io.arewealive.core.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the first line and the tail of a program's output. Plugins print their result on the first line, and errors
 * appear at the end. The rest is read and discarded, so that the program does not block.
 */
final class ProgramOutput {

    private static final int MAX_KEPT_BYTES = 16 * 1024;
    private static final int MAX_FIRST_LINE_BYTES = 1024;

    private final InputStream in;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final byte[] buffer = new byte[MAX_KEPT_BYTES];
    private final byte[] beginning = new byte[MAX_FIRST_LINE_BYTES];
    private long total;

    ProgramOutput(InputStream in) {
        this.in = in;
    }

    /** Reads the output until every process has closed the stream. */
    void read() {
        byte[] piece = new byte[MAX_KEPT_BYTES];
        try (in) {
            for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                add(piece, length);
            }
        } catch (IOException e) {
            // the stream was closed by this process
        } finally {
            ended.countDown();
        }
    }

    private synchronized void add(byte[] piece, int length) {
        if (total < beginning.length) {
            System.arraycopy(piece, 0, beginning, (int) total, Math.min(length, beginning.length - (int) total));
        }
        for (int i = 0; i < length; i++) {
            buffer[(int) ((total + i) % MAX_KEPT_BYTES)] = piece[i];
        }
        total += length;
    }

    void await(Duration most) throws InterruptedException {
        boolean unused = ended.await(most.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Returns the output. If it is too long, a line with the number of omitted bytes stands between its first line and
     * its end.
     */
    synchronized String text() {
        if (total <= MAX_KEPT_BYTES) {
            return last((int) total);
        }
        String firstLine = new String(beginning, UTF_8)
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
        int length = MAX_KEPT_BYTES - MAX_FIRST_LINE_BYTES;
        return firstLine + "\n(" + (total - length) + " bytes before this)\n" + last(length);
    }

    private String last(int length) {
        byte[] last = new byte[length];
        for (int i = 0; i < length; i++) {
            last[i] = buffer[(int) ((total - length + i) % MAX_KEPT_BYTES)];
        }
        return new String(last, UTF_8);
    }
}
