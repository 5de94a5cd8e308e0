package io.arewealive.standalone.demo;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.arewealive.Awa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The work of the demo: a leader task that writes numbered reports, as lines of a file that the servers share. */
public record DemoTask(Path file) {

    /** The name of the task's leadership. */
    public static final String NAME = "report";

    private static final long PAUSE_MILLIS = 1_000;

    /** A report, and the node that wrote it. */
    public record Report(int number, String node) {}

    /** Makes a server a candidate for the task until the server stops. */
    public void offer(Awa awa) {
        awa.failover().leadership(NAME).whileLeader(token -> {
            while (true) {
                Files.writeString(file, awa.status().viewer() + "\n", CREATE, APPEND);
                Thread.sleep(PAUSE_MILLIS);
            }
        });
    }

    /** Returns the newest report; empty before the first one. */
    public Optional<Report> last() {
        try {
            List<String> lines = Files.readAllLines(file);
            return lines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Report(lines.size(), lines.get(lines.size() - 1)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new DemoException("cannot read " + file + ": " + e, e);
        }
    }
}
