package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ChildProcesses;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.jmx.RemoteAwa;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A server of the launcher that runs in its own process and directory. */
public final class AwaServerProcess implements AutoCloseable {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofNanos(500_000);
    private static final Duration LOG_POLL_INTERVAL = Duration.ofMillis(200);

    private final Path script;
    private final Path directory;
    private final String name;
    private final String host;
    private final int port;
    private final ServerLog log;
    private final List<String> commandPrefix;
    private final Map<String, String> environment = new TreeMap<>();
    private @Nullable Process process;
    private @Nullable RemoteAwa remote;
    private @Nullable EventRecorder eventRecorder;

    private AwaServerProcess(
            BenchmarkContext context,
            Path directory,
            String name,
            String profile,
            String host,
            int port,
            List<String> commandPrefix)
            throws IOException {
        this.script = context.options().script();
        this.directory = Files.createDirectories(directory.resolve(name));
        this.name = name;
        this.host = host;
        this.port = port;
        this.log = new ServerLog(this.directory.resolve("server.log"));
        this.commandPrefix = commandPrefix;
        context.keys().copyTo(this.directory);
        setEnvironment("AWA_PROFILE", profile);
    }

    public static AwaServerProcess onLoopback(BenchmarkContext context, Path directory, String name, String profile)
            throws IOException {
        return new AwaServerProcess(context, directory, name, profile, "127.0.0.1", LoopbackPorts.free(), List.of());
    }

    /** Creates a server whose command gets a prefix such as {@code ip netns exec}. */
    public static AwaServerProcess inNamespace(
            List<String> commandPrefix,
            BenchmarkContext context,
            Path directory,
            String name,
            String profile,
            String host)
            throws IOException {
        var server = new AwaServerProcess(context, directory, name, profile, host, 7800, commandPrefix);
        server.setEnvironment("AWA_BIND", host);
        if (!context.options().tls()) {
            server.setEnvironment("AWA_SECURITY_INSECURE", "true");
        }
        return server;
    }

    /** Sets an environment variable of the process. */
    public void setEnvironment(String variable, String value) {
        environment.put(variable, value);
    }

    public String name() {
        return name;
    }

    public int port() {
        return port;
    }

    public String address() {
        return host + ":" + port;
    }

    public Path directory() {
        return directory;
    }

    public ServerLog log() {
        return log;
    }

    public Path data() {
        return directory.resolve("data");
    }

    /** Starts the process. It exits with this JVM, because its stdin is closed then. */
    public void start(String... options) throws IOException {
        Files.deleteIfExists(credentials()); // left by a killed process
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(List.of(script.toString(), "server", "--no-input", "--until-eof"));
        command.addAll(List.of("--name", name, "--host", host, "--port", Integer.toString(port)));
        command.addAll(List.of("--data", data().toString()));
        command.addAll(List.of(options));
        process = ChildProcesses.start(builder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("server.log").toFile())));
    }

    private ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("AWA_"));
        builder.environment().putAll(environment);
        return builder;
    }

    /** Waits until the server accepts JMX clients, connects to it and starts to record its events. */
    public RemoteAwa connect() throws IOException {
        awaitServing();
        Properties credentials = credentials(data());
        remote = connect(credentials);
        eventRecorder = EventRecorder.connect(name, credentials);
        return remote;
    }

    /** Waits until the server accepts JMX clients. */
    public void awaitServing() {
        Wait.until(
                name + " serving",
                POLL_INTERVAL,
                () -> Files.exists(credentials()) || !requireProcess().isAlive());
        if (!requireProcess().isAlive()) {
            throw new IllegalStateException(name + " has exited; see " + directory.resolve("server.log"));
        }
    }

    /** Waits until a new server has joined and is in contact with a quorum. Reads its log, because a JMX connection would cost it much time. */
    public void awaitJoined() {
        awaitServing();
        Wait.until(
                name + " joined",
                LOG_POLL_INTERVAL,
                () -> Files.readString(directory.resolve("server.log")).contains(" there is a quorum"));
    }

    public static RemoteAwa connect(Properties credentials) {
        return RemoteAwa.connect(
                credentials.getProperty("url", ""),
                credentials.getProperty("user", ""),
                credentials.getProperty("password", ""),
                RESPONSE_TIMEOUT);
    }

    /** Reads the JMX credentials that a server writes for its operators. */
    public static Properties credentials(Path data) throws IOException {
        var properties = new Properties();
        try (Reader reader = Files.newBufferedReader(credentialsFile(data))) {
            properties.load(reader);
        }
        return properties;
    }

    /** Returns the latest connection. */
    public RemoteAwa remote() {
        if (remote == null) {
            throw new IllegalStateException("not connected to " + name);
        }
        return remote;
    }

    /** Returns the recorder of the events since the latest connection. */
    public EventRecorder eventRecorder() {
        if (eventRecorder == null) {
            throw new IllegalStateException("not connected to " + name);
        }
        return eventRecorder;
    }

    /** Kills the process with SIGKILL. */
    public void kill() {
        requireProcess().destroyForcibly();
    }

    /** Waits for the end of a killed process and closes the connection to it. */
    public void awaitExit() throws InterruptedException {
        requireProcess().waitFor();
        disconnect();
    }

    /** Shuts the server down with SIGTERM. */
    public void stop() throws InterruptedException {
        requireProcess().destroy();
        awaitExit();
    }

    public void signal(String signal) throws IOException, InterruptedException {
        ChildProcesses.signal(requireProcess(), signal);
    }

    /** Returns the wall time of a launcher command for this server, in milliseconds. */
    public double measureCommand(String... words) throws IOException, InterruptedException {
        return measure(command(words));
    }

    /** Runs a launcher command for this server, which must succeed. */
    public void run(String... words) throws IOException, InterruptedException {
        double unused = measure(command(words).redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    private ProcessBuilder command(String... words) {
        List<String> command = new ArrayList<>(commandPrefix);
        command.add(script.toString());
        command.addAll(List.of(words));
        command.addAll(List.of("--data", data().toString()));
        return builder(command);
    }

    /**
     * Returns the wall time of a JVM that only prints its version, in milliseconds. The launcher script starts it with its usual options.
     */
    public double measureJvmStart() throws IOException, InterruptedException {
        var builder = builder(List.of(script.toString()));
        builder.environment().put("AWA_JAVA_OPTS", "-version");
        return measure(builder.redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    private static double measure(ProcessBuilder builder) throws IOException, InterruptedException {
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        long begin = System.nanoTime();
        int code = ChildProcesses.start(builder).waitFor();
        double millis = Wait.millis(begin, System.nanoTime());
        if (code != 0) {
            throw new IllegalStateException(String.join(" ", builder.command()) + " exited with code " + code);
        }
        return millis;
    }

    public double cpuSeconds() {
        return BenchmarkEnvironment.cpuSeconds(pid());
    }

    public long pid() {
        return requireProcess().pid();
    }

    public void disconnect() {
        if (eventRecorder != null) {
            eventRecorder.close();
            eventRecorder = null;
        }
        if (remote != null) {
            remote.close();
            remote = null;
        }
    }

    private Path credentials() {
        return credentialsFile(data());
    }

    private static Path credentialsFile(Path data) {
        return data.resolve("run").resolve("operator.properties");
    }

    private Process requireProcess() {
        if (process == null) {
            throw new IllegalStateException(name + " was not started");
        }
        return process;
    }

    @Override
    public void close() {
        if (process != null) {
            ChildProcesses.terminate(process, RESPONSE_TIMEOUT);
        }
        disconnect();
    }
}
