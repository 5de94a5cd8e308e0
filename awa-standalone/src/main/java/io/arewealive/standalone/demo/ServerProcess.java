package io.arewealive.standalone.demo;

import io.arewealive.core.base.files.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One server of the demo: a process, its directory and its log. Not thread-safe. */
final class ServerProcess {

    private static final int TAIL_LINES = 15;
    private static final long MAX_LOG_BYTES = 1 << 20;
    private static final long KILL_SECONDS = 5;

    private final String name;
    private final int port;
    private final Path directory;
    private final List<String> settings = new ArrayList<>();
    private @Nullable Process process;

    ServerProcess(String name, int port, Path directory) throws IOException {
        this.name = name;
        this.port = port;
        this.directory = Files.createDirectory(directory.resolve(name));
    }

    String name() {
        return name;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    Path data() {
        return directory.resolve("data");
    }

    long pid() {
        return process == null ? 0 : process.pid();
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /**
     * Writes the settings of this server to a file that only its owner can read. Must be called before the first start.
     */
    void settings(Map<String, String> wanted) throws IOException {
        Path file = directory.resolve("awa.properties");
        var text = new StringBuilder();
        wanted.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        PrivateFile.write(file, text.toString(), PrivateFile.OWNER);
        settings.addAll(List.of("--config", file.toString()));
    }

    /**
     * Starts the server, ignoring the user's own server settings. The server stops by itself when this process exits,
     * because the server's standard input is then closed.
     */
    void start(LaunchCommand launch, String... options) throws IOException {
        List<String> command = new ArrayList<>(launch.command());
        command.addAll(List.of(
                "server", "--only-options", "--no-input", "--until-eof", "--name", name, "--host", "127.0.0.1"));
        command.addAll(List.of("--port", Integer.toString(port), "--data", data().toString()));
        command.addAll(settings);
        command.addAll(List.of(options));
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().keySet().removeIf(LaunchCommand::isOfUser);
        process = builder.start();
    }

    /** Kills the server as {@code kill -9} does. */
    void kill() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly();
            process.waitFor(KILL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Requests a stop, without waiting for it. */
    void stop() {
        if (process != null) {
            process.destroy();
        }
    }

    boolean awaitEnd(long millis) throws InterruptedException {
        return process == null || process.waitFor(millis, TimeUnit.MILLISECONDS);
    }

    /** Returns the last lines of the server's log. */
    List<String> tail() {
        try {
            if (Files.size(log()) > MAX_LOG_BYTES) {
                return List.of("(more than 1 MiB in " + log() + ")");
            }
            List<String> lines =
                    Files.readString(log(), StandardCharsets.UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
        } catch (IOException e) {
            return List.of("(no log: " + Optional.ofNullable(e.getMessage()).orElse("?") + ")");
        }
    }

    private Path log() {
        return directory.resolve("server.log");
    }
}
