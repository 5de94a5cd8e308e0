package io.arewealive.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** H2 or HSQLDB as a server, from the class path of the test. Both lose their latest commits when they are killed. */
public final class JavaDatabase extends DatabaseServer {
    private final boolean isH2;
    private Optional<Process> server = Optional.empty();

    private JavaDatabase(boolean isH2) throws IOException {
        super(Path.of(System.getProperty("java.home"), "bin"));
        this.isH2 = isH2;
        startServer();
    }

    public static Optional<JavaDatabase> h2() throws IOException {
        return Optional.of(new JavaDatabase(true));
    }

    public static Optional<JavaDatabase> hsqldb() throws IOException {
        return Optional.of(new JavaDatabase(false));
    }

    @Override
    public String url() {
        return (isH2 ? "jdbc:h2:tcp" : "jdbc:hsqldb:hsql") + "://127.0.0.1:" + port + "/awa";
    }

    @Override
    public void startServer() throws IOException {
        String arguments = isH2
                ? "-Dh2.bindAddress=127.0.0.1 org.h2.tools.Server -tcp -ifNotExists -baseDir . -tcpPort " + port
                : "org.hsqldb.server.Server --address 127.0.0.1 --dbname.0 awa --database.0 file:awa;user=awa;hsqldb.lock_file=false --port "
                        + port;
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(arguments.split(" ", -1)));
        server = Optional.of(new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
        await().atMost(2, TimeUnit.MINUTES)
                .ignoreExceptions()
                .untilAsserted(
                        () -> DriverManager.getConnection(url(), "awa", "").close());
    }

    @Override
    public void stop() {
        server.orElseThrow().destroyForcibly().onExit().join();
    }

    @Override
    public void signal(String signal) {
        assertTrue(Processes.signal(server.orElseThrow().pid(), signal));
    }

    @Override
    boolean isRunning() {
        return server.filter(Process::isAlive).isPresent();
    }
}
