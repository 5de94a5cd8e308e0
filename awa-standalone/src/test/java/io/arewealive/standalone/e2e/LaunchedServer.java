package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.QuickCommands;
import io.arewealive.standalone.control.JmxServers;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Processes;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One server of the launcher in a directory with a {@code cluster_info.json}, as an operator sets it up, and the commands that the operator
 * runs there.
 */
final class LaunchedServer implements AutoCloseable {

    static final Duration LONGEST = Duration.ofMinutes(2);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private int port;
    private int starts;
    private boolean hasDatabase = true;

    LaunchedServer(Path home, String name) {
        this.name = name;
        this.port = Ports.free();
        try {
            this.directory = Files.createDirectory(home.resolve(name));
            writeInfo();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The exit code and the output of a command. */
    record Result(int code, String out, String err) {

        @Override
        public String toString() {
            return "exit " + code + "\n" + out + err;
        }
    }

    String name() {
        return name;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    int port() {
        return port;
    }

    /** Starts the server without an SQL database, which is half of the work of a server start. */
    LaunchedServer withoutDatabase() {
        hasDatabase = false;
        return this;
    }

    Path directory() {
        return directory;
    }

    Path data() {
        return directory.resolve("data");
    }

    void moveTo(int otherPort) throws IOException {
        port = otherPort;
        writeInfo();
    }

    /** Starts the server. The log of each start goes to a separate file. */
    LaunchedServer start(String... options) {
        return startBy(List.of(), options);
    }

    /** Starts the server in its own process group, as a service manager does. */
    LaunchedServer startAsGroup(String... options) {
        return startBy(List.of("setsid"), options);
    }

    /** Sends a signal to all processes of the server's process group. */
    void signalGroup(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + signal, "--", "-" + pid()).start().waitFor();
    }

    /** Starts the server through another program, which must replace itself with the server, as {@code exec} does. */
    LaunchedServer startBy(List<String> program, String... options) {
        List<String> command = new ArrayList<>(program);
        command.addAll(Launcher.command(
                Stream.concat(Stream.of("server"), Stream.of(options)).toArray(String[]::new)));
        return startCommand(command);
    }

    /** Starts any program that runs the node, such as another release or an application. */
    LaunchedServer startCommand(List<String> command) {
        starts++;
        try {
            ProcessBuilder server = Launcher.builder(directory, command)
                    .redirectErrorStream(true)
                    .redirectOutput(logFile().toFile());
            if (!hasDatabase) {
                server.environment().put("AWA_STORE", "none");
            }
            processes.add(server.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    LaunchedServer awaitServing() {
        await(name + " serves").atMost(LONGEST).until(() -> {
            if (!isRunning()) {
                throw new AssertionError(name + " ended: " + log());
            }
            return log().contains(" serves at ");
        });
        return this;
    }

    /** Waits until {@code awa status} reports no problem. On a busy machine, a server may warn for a moment. */
    LaunchedServer awaitHealthy() {
        await(name + " reports no problem").atMost(LONGEST).untilAsserted(() -> {
            Result shown = awa("status");
            assertEquals(0, shown.code(), shown::toString);
        });
        return this;
    }

    boolean isRunning() {
        return process().isAlive();
    }

    long pid() {
        return process().pid();
    }

    void kill9() {
        process().destroyForcibly();
        awaitEnd(LONGEST);
    }

    void signal(String signal) {
        Processes.signal(pid(), signal);
    }

    /** Waits for the end of the server and returns its exit code. */
    int awaitEnd(Duration longest) {
        try {
            if (!process().waitFor(longest.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(name + " still runs after " + longest + ": " + log());
            }
            return process().exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    /** Stops the server as an operator does, and returns its exit code. */
    int stop() throws IOException, InterruptedException {
        signal("TERM");
        return awaitEnd(LONGEST);
    }

    /** The output of the server since its last start. */
    String log() {
        try {
            return Files.readString(logFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command in this directory. */
    Result awa(String... arguments) {
        if (QuickCommands.include(arguments)) {
            var run = QuickCommands.run(directory, arguments);
            return new Result(run.code(), run.out(), run.err());
        }
        return runInOwnProcess(arguments);
    }

    /** Like {@link #awa}, but always runs the command in its own process, as a shell does. */
    Result runInOwnProcess(String... arguments) {
        return Launcher.run(directory, Launcher.command(arguments));
    }

    JsonObject status() {
        Result result = awa("status", "--json");
        return Json.createReader(new StringReader(result.out())).readObject();
    }

    /** Connects in the same way as the commands do. */
    Server connect() {
        return new JmxServers("").of(data(), RESPONSE_TIMEOUT);
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (!processes.isEmpty()) {
            awaitEnd(LONGEST);
        }
    }

    /** Writes the port as a number or as a string, because such files contain both forms. */
    private void writeInfo() throws IOException {
        String portValue = port % 2 == 0 ? Integer.toString(port) : "\"" + port + "\"";
        Files.writeString(
                directory.resolve("cluster_info.json"),
                "{\n  \"my_name\": \"" + name + "\",\n  \"my_host\": \"127.0.0.1\",\n  \"my_port\": " + portValue
                        + "\n}\n");
    }

    private Process process() {
        return processes.get(processes.size() - 1);
    }

    private Path logFile() {
        return directory.resolve("server-" + starts + ".log");
    }
}
