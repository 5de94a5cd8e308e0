package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.Schedule;
import io.arewealive.standalone.QuickCommands;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on a host that has only a service with an embedded node. */
@Tag("A17")
class EmbeddedCommandsIT {

    @TempDir
    private Path home;

    /** The service. It ends when the test closes its standard input. */
    public static void main(String[] args) throws IOException {
        try (Awa awa = Awa.builder()
                .cluster("orders")
                .name("web-1")
                .data(Path.of(args[0]))
                .set("awa.node.port", args[1])
                .set("awa.first", "true")
                .set("awa.store", "none")
                .start()) {
            awa.failover().schedule("report", Schedule.cron("@yearly", ZoneOffset.UTC), due -> {});
            int unused = System.in.read();
        }
    }

    /** Starts the service in its own JVM, with its output in the file "log" of the home directory. */
    static Process startService(Path home, Path data) throws IOException {
        return startMain(home, EmbeddedCommandsIT.class, data.toString(), Integer.toString(Ports.free()));
    }

    /** Like {@link #startService}, for another main class. */
    static Process startMain(Path home, Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return Launcher.builder(home, LoopbackOnly.confine(command))
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    @Test
    void commandsFindEmbeddedNodeByDataDirectory() throws Exception {
        Process service = startService(home, data());
        try {
            await("the service responds")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> awa("kv", "set", "colour", "green").code() == 0);

            assertEquals("green\n", awa("kv", "get", "colour").out());
            for (String line : List.of(
                    "status", "events", "changes", "node list", "member list", "package status", "log status")) {
                var result = awa(line.split(" ", -1));
                assertTrue(result.code() <= 1, () -> line + ": " + result);
            }
            assertTrue(awa("status").out().contains("web-1"));
            operatesJob();
            assertEquals(
                    0,
                    Launcher.run(
                                    home,
                                    Launcher.command(
                                            "backup", home.resolve("saved").toString(), "--data", data().toString()))
                            .code());
        } finally {
            service.getOutputStream().close();
            service.waitFor();
        }
        assertTrue(
                awa("kv", "get", "colour").err().contains("no server runs with the data directory"),
                "the service has ended");
    }

    private void operatesJob() {
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa("schedule", "list").out().contains("waiting"));
        assertEquals(0, awa("schedule", "pause", "report").code());
        assertTrue(awa("schedule", "list", "--json").out().contains("paused"));
        assertEquals(0, awa("schedule", "run", "report").code());
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> awa("schedule", "history", "report").out().contains("web-1  done"));
        assertEquals(0, awa("schedule", "resume", "report").code());
        assertTrue(awa("schedule", "forget", "report").err().contains("still has"));
        assertEquals(1, awa("schedule", "run", "missing").code());
    }

    private Path data() {
        return home.resolve("data");
    }

    private LaunchedServer.Result awa(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--data", data().toString()));
        var run = QuickCommands.run(home, all.toArray(String[]::new));
        return new LaunchedServer.Result(run.code(), run.out(), run.err());
    }
}
