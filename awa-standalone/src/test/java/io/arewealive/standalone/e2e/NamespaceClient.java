package io.arewealive.standalone.e2e;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.NodeTable;
import io.arewealive.standalone.control.JmxServers;
import io.arewealive.status.ClusterStatus;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clients on one host: one writes through the local server, one polls its status, and one lists all changes. */
final class NamespaceClient {

    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path data;
    private final String name;

    private NamespaceClient(Path data, String name) {
        this.data = data;
        this.name = name;
    }

    /** Arguments: data directory, name, file for the writes and file for the observed status; or the data directory alone, to list all changes. */
    public static void main(String[] args) throws IOException {
        if (args.length == 1) {
            list(Path.of(args[0]));
            return;
        }
        var client = new NamespaceClient(Path.of(args[0]), args[1]);
        var watcher = new Thread(() -> client.watch(args[3]), "watcher");
        watcher.setDaemon(true);
        watcher.start();
        client.write(args[2]);
    }

    private static void list(Path data) {
        try (Server server = new JmxServers("test").of(data, Duration.ofMinutes(1))) {
            long version = server.nodes().version();
            for (long at = 0; at < version; ) {
                var page = (ChangesSince.Changes) server.nodes().changesSince(at, 500);
                page.changes()
                        .forEach(change ->
                                System.out.println(change.version() + " " + change.commandId() + " " + change.hash()));
                at += page.changes().size();
            }
        }
    }

    private void write(String file) throws IOException {
        try (var out = new FileOutputStream(file);
                var lines = new PrintStream(out, true, StandardCharsets.UTF_8)) {
            for (int i = 0; ; i++) {
                CommandId id = CommandId.madeAt(0);
                long begun = System.nanoTime();
                Outcome outcome = attempt(id, i);
                lines.println(Attempt.line(begun, System.nanoTime(), id, outcome));
                out.getFD().sync();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Adds a row, or deletes the one that it has added: a growing table would make each status slower. */
    private Outcome attempt(CommandId id, int number) {
        try (Server server = new JmxServers("test").of(data, RESPONSE_TIMEOUT)) {
            NodeTable table = server.nodes();
            return table.find(name + "-" + (number - 1))
                    .map(row -> table.delete(id, row.id(), false, WRITE_TIMEOUT))
                    .orElseGet(() -> table.add(id, name + "-" + number, "127.1.0.1", 80, WRITE_TIMEOUT));
        } catch (RuntimeException e) {
            return new Outcome.Unknown(id, String.valueOf(e.getMessage()));
        }
    }

    private void watch(String file) {
        try (var lines = new PrintStream(file, StandardCharsets.UTF_8)) {
            while (true) {
                try (Server server = new JmxServers("test").of(data, RESPONSE_TIMEOUT)) {
                    watch(server, lines);
                } catch (RuntimeException e) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void watch(Server server, PrintStream lines) {
        String last = "";
        while (true) {
            ClusterStatus status = server.status();
            String seen = ObservedStatus.text(status);
            if (!seen.equals(last)) {
                lines.println(System.nanoTime() + " " + seen);
                lines.flush();
                last = seen;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /**
     * An attempted write, as one line of a file.
     *
     * @param startNanos start of the attempt, in nanoseconds of this machine's monotonic clock
     * @param millis its duration
     * @param outcome simple class name of its outcome
     * @param version the version that the response named, 0 if none
     * @param copies the number of disks that had the write at that time
     * @param id the id of its command
     */
    record Attempt(long startNanos, long millis, String outcome, long version, int copies, String id) {

        static String line(long begun, long ended, CommandId id, Outcome outcome) {
            String result = outcome instanceof Outcome.Done done ? done.number() + " " + done.copies() : "0 0";
            return begun + " " + (ended - begun) / 1_000_000 + " "
                    + outcome.getClass().getSimpleName() + " " + result + " " + id;
        }

        static Attempt of(String line) {
            String[] parts = line.split(" ", -1);
            return new Attempt(
                    Long.parseLong(parts[0]),
                    Long.parseLong(parts[1]),
                    parts[2],
                    Long.parseLong(parts[3]),
                    Integer.parseInt(parts[4]),
                    parts[5]);
        }

        boolean isApplied() {
            return outcome.equals("Done");
        }
    }

    /**
     * The status of the cluster as observed from one moment on, as one line of a file.
     *
     * @param nanos that moment, in nanoseconds of this machine's monotonic clock
     * @param leader {@code -} if none is known
     */
    record ObservedStatus(long nanos, String leader, boolean quorum, int online, boolean synced) {

        static String text(ClusterStatus status) {
            return status.leader().orElse("-") + " " + status.quorum() + " "
                    + status.summary().online() + " " + status.synced();
        }

        static ObservedStatus of(String line) {
            String[] parts = line.split(" ", -1);
            return new ObservedStatus(
                    Long.parseLong(parts[0]),
                    parts[1],
                    Boolean.parseBoolean(parts[2]),
                    Integer.parseInt(parts[3]),
                    Boolean.parseBoolean(parts[4]));
        }

        boolean isHealthy() {
            return quorum && synced && !leader.equals("-");
        }
    }
}
