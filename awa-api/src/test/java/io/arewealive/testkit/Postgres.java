package io.arewealive.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A PostgreSQL server. */
public final class Postgres extends DatabaseServer {

    private static final Path PROGRAMS = Path.of("/usr/lib/postgresql");

    private final String host;
    private final UnaryOperator<List<String>> onHost;

    private Postgres(Path programs, String host, UnaryOperator<List<String>> onHost) throws IOException {
        super(programs);
        this.host = host;
        this.onHost = onHost;
    }

    /** Starts a server and waits until it responds; empty if PostgreSQL is not installed. */
    public static Optional<Postgres> start() throws IOException {
        return start("127.0.0.1", UnaryOperator.identity());
    }

    /** Starts a server in a network namespace. The function turns a command into one that runs there. */
    public static Optional<Postgres> start(String host, UnaryOperator<List<String>> onHost) throws IOException {
        Optional<Path> programs = findPrograms();
        if (programs.isEmpty()) {
            return Optional.empty();
        }
        var server = new Postgres(programs.get(), host, onHost);
        server.run("initdb", "--no-sync", "--auth=trust", "--username=awa", "--pgdata=" + server.data());
        Files.writeString(
                server.data().resolve("pg_hba.conf"), "host all all samenet trust\n", StandardOpenOption.APPEND);
        server.startServer();
        return Optional.of(server);
    }

    /** Starts a streaming standby of this server, and waits until it responds. */
    public Postgres startStandby() throws IOException {
        var standby = new Postgres(findPrograms().orElseThrow(), host, onHost);
        run(
                "pg_basebackup",
                "--host=" + host,
                "--port=" + port,
                "--username=awa",
                "--checkpoint=fast",
                "--no-sync",
                "--write-recovery-conf",
                "--pgdata=" + standby.data());
        standby.startServer();
        return standby;
    }

    @Override
    public void startServer() throws IOException {
        run(onHost.apply(command(
                "pg_ctl",
                "start",
                "--wait",
                "--pgdata=" + data(),
                "--log=" + home.resolve("log"),
                "--options=-p " + port + " -c listen_addresses=" + host + " -c unix_socket_directories=")));
    }

    @Override
    public void stop() throws IOException {
        run("pg_ctl", "stop", "--mode=immediate", "--pgdata=" + data());
    }

    @Override
    public void signal(String signal) throws IOException {
        long postmaster = postmaster();
        assertTrue(Processes.signal(postmaster, signal));
        ProcessHandle.of(postmaster).orElseThrow().children().forEach(child -> Processes.signal(child.pid(), signal));
    }

    @Override
    public void kill() throws IOException {
        signal("STOP");
        ProcessHandle postmaster = ProcessHandle.of(postmaster()).orElseThrow();
        List<ProcessHandle> all =
                Stream.concat(postmaster.children(), Stream.of(postmaster)).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        // An ended process has no command, even if no parent collects it.
        await().atMost(1, TimeUnit.MINUTES)
                .until(() -> all.stream()
                        .allMatch(process -> process.info().command().isEmpty()));
        Files.delete(data().resolve("postmaster.pid"));
    }

    private long postmaster() throws IOException {
        return Long.parseLong(
                Files.readAllLines(data().resolve("postmaster.pid")).get(0));
    }

    /** Stops responding on existing connections, as if their packets were lost. New connections are served. */
    public void silenceConnections() throws IOException {
        signal("STOP");
        assertTrue(Processes.signal(postmaster(), "CONT"));
    }

    @Override
    public void client(String program, String... arguments) throws IOException {
        List<String> command =
                command(program, "--host=" + host, "--port=" + port, "--username=awa", "--dbname=postgres");
        command.addAll(List.of(arguments));
        run(command);
    }

    @Override
    public String url() {
        return "jdbc:postgresql://" + host + ":" + port + "/postgres";
    }

    @Override
    boolean isRunning() {
        return Files.exists(data().resolve("postmaster.pid"));
    }

    private static Optional<Path> findPrograms() throws IOException {
        if (!Files.isDirectory(PROGRAMS)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(PROGRAMS)) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(programs -> Files.isExecutable(programs.resolve("initdb")))
                    .max(Comparator.naturalOrder());
        }
    }
}
