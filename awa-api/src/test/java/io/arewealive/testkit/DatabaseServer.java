package io.arewealive.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A database server for one test class, on the loopback interface. Its user is {@code awa} and has no password. If the tests run as root,
 * the server runs as {@code nobody}.
 */
public abstract class DatabaseServer implements AutoCloseable {

    private static final String USER = "nobody";

    final Path home;
    final int port = Ports.free();
    private final Path programs;

    DatabaseServer(Path programs) throws IOException {
        this.programs = programs;
        this.home = Files.createTempDirectory("awa-database");
        if (isRoot()) {
            run(List.of("chown", USER, home.toString()));
        }
    }

    /** Returns the JDBC URL. */
    public abstract String url();

    /** Starts the server with its existing data and waits until it responds. */
    public abstract void startServer() throws IOException;

    /** Stops the server immediately and closes all its connections. */
    public abstract void stop() throws IOException;

    /** Sends a signal to all processes of the server; after {@code STOP} it accepts connections, but does not respond. */
    public abstract void signal(String signal) throws IOException;

    /** Ends all processes of the server with SIGKILL. */
    public void kill() throws IOException {
        stop();
    }

    /** Runs a client program of this database, such as {@code pg_dump}, and fails unless it succeeds. */
    public void client(String program, String... arguments) throws IOException {
        throw new UnsupportedOperationException(program);
    }

    /** Returns the name of a file that client programs can write. */
    public final String file(String name) {
        return home.resolve(name).toString();
    }

    abstract boolean isRunning();

    @Override
    public void close() throws IOException {
        if (isRunning()) {
            signal("CONT");
            stop();
        }
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    final Path data() {
        return home.resolve("data");
    }

    final void run(String program, String... arguments) throws IOException {
        run(command(program, arguments));
    }

    final List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=nogroup", "--clear-groups"));
        }
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    static void run(List<String> command) throws IOException {
        Path output = Files.createTempFile("awa-database", ".log");
        try {
            Process process = new ProcessBuilder(command)
                    .directory(Path.of("/").toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            if (!process.waitFor(2, TimeUnit.MINUTES) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new AssertionError(command + ": " + Files.readString(output));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        } finally {
            Files.delete(output);
        }
    }

    static boolean isRoot() {
        return System.getProperty("user.name", "").equals("root");
    }
}
