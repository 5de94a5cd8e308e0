package io.arewealive.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A MariaDB or MySQL server; both are started in the same way. */
public final class MySql extends DatabaseServer {

    private static final Path MARIADB = Path.of("/usr/sbin/mariadbd");

    private final String driver;
    private final String program;
    private Optional<Process> server = Optional.empty();

    private MySql(Path program, String driver) throws IOException {
        super(program.toAbsolutePath().getParent());
        this.program = program.getFileName().toString();
        this.driver = driver;
    }

    /** Starts a MariaDB server and waits until it responds; empty if it is not installed. */
    public static Optional<MySql> mariaDb() throws IOException {
        if (!Files.isExecutable(MARIADB)) {
            return Optional.empty();
        }
        var server = new MySql(MARIADB, "mariadb");
        run(server.command(
                "../bin/mariadb-install-db",
                "--no-defaults",
                "--auth-root-authentication-method=normal",
                "--skip-test-db",
                "--tmpdir=" + server.home,
                "--datadir=" + server.data()));
        return Optional.of(server.withUser());
    }

    /**
     * Starts the MySQL server whose program the system property {@code test.mysqld} names, and waits until it responds; empty without this
     * property.
     */
    public static Optional<MySql> mySql() throws IOException {
        Optional<Path> program =
                Optional.ofNullable(System.getProperty("test.mysqld")).map(Path::of);
        if (program.isEmpty()) {
            return Optional.empty();
        }
        var server = new MySql(program.get(), "mysql");
        server.run(server.program, "--no-defaults", "--initialize-insecure", "--datadir=" + server.data());
        return Optional.of(server.withUser());
    }

    private MySql withUser() throws IOException {
        Path initFile = home.resolve("first.sql");
        Files.write(
                initFile,
                List.of(
                        "CREATE USER awa@'127.0.0.1';",
                        "CREATE USER awa@localhost;",
                        "GRANT ALL ON *.* TO awa@'127.0.0.1' WITH GRANT OPTION;",
                        "GRANT ALL ON *.* TO awa@localhost WITH GRANT OPTION;",
                        "CREATE DATABASE awa;"),
                StandardCharsets.UTF_8);
        start("--init-file=" + initFile);
        return this;
    }

    @Override
    public void startServer() throws IOException {
        start();
    }

    private void start(String... options) throws IOException {
        List<String> command = new ArrayList<>(command(
                program,
                "--no-defaults",
                "--datadir=" + data(),
                "--bind-address=127.0.0.1",
                "--loose-mysqlx=0", // would listen on all addresses
                "--port=" + port,
                "--socket=" + home.resolve("s"),
                "--pid-file=" + home.resolve("pid")));
        command.addAll(List.of(options));
        server = Optional.of(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
        await().atMost(2, TimeUnit.MINUTES).until(this::isResponding);
    }

    /** Returns whether the server sends its greeting. */
    private boolean isResponding() {
        if (!isRunning()) {
            throw new AssertionError(program + " has ended, see " + home.resolve("log"));
        }
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.getInputStream().read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void stop() throws IOException {
        server.orElseThrow().destroyForcibly();
        try {
            server.orElseThrow().waitFor(2, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void signal(String signal) throws IOException {
        assertTrue(Processes.signal(server.orElseThrow().pid(), signal));
    }

    @Override
    public void client(String program, String... arguments) throws IOException {
        List<String> command = command(
                "../bin/" + program, "--no-defaults", "--host=127.0.0.1", "--port=" + port, "--user=awa", "awa");
        command.addAll(List.of(arguments));
        run(command);
    }

    @Override
    public String url() {
        return "jdbc:" + driver + "://127.0.0.1:" + port + "/awa";
    }

    @Override
    boolean isRunning() {
        return server.filter(Process::isAlive).isPresent();
    }
}
