package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.AwaProcess;
import io.arewealive.standalone.AwaProcess.Result;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Readability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Uses the launcher on Windows and macOS, which have no {@code /proc} and no failover packages. */
@Tag("smoke")
@DisabledOnOs(OS.LINUX)
class DeveloperMachineIT {

    @TempDir
    Path home;

    @Test
    void serverWithKeysAnswersCommandsAndKeepsSecretsPrivate() throws IOException {
        Readability.share(home);
        String port = Integer.toString(Ports.free());
        succeed("init", "--dir", ".", "--cluster", "dev", "--name", "db-1", "--host", "127.0.0.1", "--port", port);

        try (var server = AwaProcess.start(home, "server", "--first")) {
            server.awaitServing();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> awa("status").out().contains("1 of 1 online"));
            succeed("kv", "set", "greeting", "this & that");
            assertEquals("this & that\n", succeed("kv", "get", "greeting"));
            String settings =
                    home.toRealPath().resolve("node.properties").toString().replace('\\', '/');
            Files.writeString(
                    home.resolve("checks.json"),
                    "{\"settings\": {\"type\": \"file_exists\", \"path\": \"" + settings + "\"}}");
            succeed("check", "-f", "checks.json");
            succeed("backup", "saved");
            succeed("restore", "--verify", "saved");
            succeed("bundle", "bundle.zip");

            Result second = awa("server");
            assertTrue(second.err().matches("(?s).*process \\d+.*"), second::toString);
            for (String file :
                    List.of("cluster.p12", "cluster.password", "data/run/operator.properties", "saved", "bundle.zip")) {
                assertFalse(Readability.isShared(home.resolve(file)), file);
            }
        }
    }

    @Test
    void commandsFindEmbeddedNodeOnlyWhileItRuns() throws Exception {
        Process service = EmbeddedCommandsIT.startService(home, home.resolve("web-1"));
        try {
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> awa("status", "--data", "web-1").out().contains("Cluster orders: 1 of 1 online"));
        } finally {
            service.destroyForcibly().waitFor();
        }

        Result gone = awa("status", "--data", "web-1");
        assertTrue(gone.err().contains("no server runs with the data directory"), gone::toString);
    }

    @Test
    void refusesFailoverPackagesWithOneMessage() throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("packages")).resolve("web.properties"), "start=true");
        Files.writeString(home.resolve("awa.properties"), "awa.packages=packages");

        Result check = awa("config", "check");

        assertEquals(
                1,
                (check.out() + check.err())
                        .lines()
                        .filter(line -> line.contains("failover packages require Linux"))
                        .count(),
                check::toString);
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void scriptHookIsReportedOnceAndDoesNotAffectTheStatus() throws IOException {
        Files.writeString(
                home.resolve("awa.properties"),
                "awa.hooks.p.kind=script\nawa.hooks.p.start=echo a\nawa.hooks.p.stop=echo b");

        try (var server = AwaProcess.start(home, "server", "--first", "--port", Integer.toString(Ports.free()))) {
            server.awaitServing();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> awa("status").out().contains(", master "));

            assertEquals(0, awa("status").code());
            assertEquals(
                    1,
                    server.err()
                            .lines()
                            .filter(line -> line.contains("require Linux"))
                            .count(),
                    server::err);
        }
    }

    @Test
    void agentOfTheServerIsNotPassedToOtherCommands() {
        try (var command = AwaProcess.start(home, Map.of(), List.of("-javaagent:missing.jar"), "--version")) {
            assertEquals(0, command.awaitEnd().code(), command::err);
        }
    }

    private String succeed(String... arguments) {
        Result result = awa(arguments);
        assertEquals(0, result.code(), result::toString);
        return result.out();
    }

    private Result awa(String... arguments) {
        return AwaProcess.run(home, arguments);
    }
}
