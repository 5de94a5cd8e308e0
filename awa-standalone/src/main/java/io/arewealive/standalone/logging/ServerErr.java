package io.arewealive.standalone.logging;

import io.arewealive.core.base.thread.LogLineQueue;
import io.arewealive.core.base.thread.Threads;
import java.io.PrintStream;

/**
 * The standard error stream of a server. A single thread writes log lines and messages in order, so only that thread
 * blocks if the output is not consumed, for example after Ctrl-S or if a log collector hangs.
 */
public final class ServerErr implements AutoCloseable {

    private final PrintStream err;
    private final LogLineQueue lines;
    private final Thread writer;

    private ServerErr(PrintStream err) {
        this.err = err;
        this.lines = new LogLineQueue(
                dropped -> say(err, dropped + " lines were dropped here, because the output was" + " blocked"));
        this.writer = Threads.helper("awa-stderr", lines::write);
    }

    /** Starts the writer thread. From now on, no other thread blocks on stderr. */
    public static ServerErr begin(PrintStream err) {
        var begun = new ServerErr(err);
        begun.writer.start();
        StderrLog.writeBy(text -> begun.lines.add(() -> begun.err.print(text)));
        return begun;
    }

    /** Prints a message for the operator. */
    public void say(String line) {
        lines.add(() -> err.println(line));
    }

    private static void say(PrintStream err, String line) {
        err.println("awa: " + line);
    }

    /** Waits briefly until everything is written. Idempotent. */
    @Override
    public void close() {
        lines.close(writer);
    }
}
