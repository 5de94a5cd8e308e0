package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two hosts that know each other by name. As on Debian, each one resolves its own name to 127.0.1.1. */
@Tag("netns")
@Tag("A2")
class HostNamesIT {

    private static final String SEEDS = "db-1.test:7800,db-2.test:7800";

    @TempDir
    private Path home;

    private final List<LaunchedServer> servers = new ArrayList<>();
    private Namespaces network;

    @BeforeAll
    static void assumeNamespaces() {
        Optional<String> obstacle = Namespaces.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "skipped: " + obstacle.orElseThrow());
    }

    @BeforeEach
    void prepare() throws IOException {
        network = new Namespaces(2);
        for (int number = 1; number <= 2; number++) {
            servers.add(new LaunchedServer(home, "db-" + number).withoutDatabase());
            Files.delete(file(number, "cluster_info.json"));
            int other = 3 - number;
            Files.writeString(
                    file(number, "hosts"),
                    "127.0.0.1 localhost\n127.0.1.1 db-%d.test\n%s db-%d.test\n"
                            .formatted(number, Namespaces.address(other), other));
        }
    }

    @AfterEach
    void close() {
        servers.forEach(LaunchedServer::close);
        network.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "AWA_BIND=0.0.0.0"})
    void serverJoinsUnderItsHostName(String variable) {
        String[] variables = variable.isEmpty() ? new String[0] : new String[] {variable};
        formCluster(variables);

        String findings = run(2, "doctor").out();
        assertTrue(findings.contains("the local server responds at db-2.test:7800"), findings);
        assertFalse(findings.contains("cannot reach"), findings);
        assertTrue(findings.contains("run on another server: awa doctor --peer db-2.test:7800"), findings);
    }

    @Test
    void statusNamesHostThatCannotBeResolved() throws IOException {
        formCluster(new String[0]);
        servers.forEach(LaunchedServer::kill9);
        String hosts = Files.readString(file(1, "hosts"));
        Files.writeString(file(1, "hosts"), hosts.replace("db-2.test", "other.test"));

        start(1, new String[0]).awaitServing();

        awaitInStatus("-> db-1 cannot resolve the name db-2.test");
        Files.writeString(file(1, "hosts"), hosts);
        awaitInStatus("-> start it at db-2.test:7800");
    }

    @Test
    void serversBootstrapFromASeedListThatBeginsWithTheirOwnName() throws IOException {
        done(1, "init", "--name", "db-1", "--join", SEEDS);
        done(2, "init", "--name", "db-2", "--join", SEEDS, "--from", file(1, "").toString());
        for (int number = 1; number <= 2; number++) {
            Files.writeString(file(number, "node.properties"), "awa.bootstrap=seeds\n", StandardOpenOption.APPEND);
            start(number, new String[0]);
        }

        awaitBothOnline();
    }

    @Test
    void doctorRejectsANameInBindThatMeansLoopback() throws IOException {
        done(1, "init", "--name", "db-1", "--host", "db-1.test");
        Path settings = file(1, "node.properties");
        Files.writeString(settings, Files.readString(settings).replace(Namespaces.address(1), "db-1.test"));

        String findings = run(1, "doctor").out();

        assertTrue(findings.contains("a loopback address that other machines cannot reach"), findings);
    }

    private void formCluster(String[] variables) {
        done(1, "init", "--name", "db-1", "--host", "db-1.test");
        start(1, variables, "--first").awaitServing();
        String invitation = done(1, "join-token", "create").strip();
        String token = invitation.substring(invitation.lastIndexOf(' ') + 1);

        done(2, "join", "db-1.test:7800", "--token", token, "--name", "db-2", "--host", "db-2.test");
        start(2, variables);

        awaitBothOnline();
    }

    private void awaitInStatus(String text) {
        await().atMost(LaunchedServer.LONGEST).untilAsserted(() -> {
            String status = run(1, "status").out();
            assertTrue(status.contains(text), status);
        });
    }

    private void awaitBothOnline() {
        for (int number = 1; number <= 2; number++) {
            int viewer = number;
            await().atMost(LaunchedServer.LONGEST).untilAsserted(() -> {
                String status = run(viewer, "status").toString();
                assertTrue(
                        status.contains("2 of 2 online"),
                        () -> status + servers.get(viewer - 1).log());
            });
        }
    }

    private Path file(int number, String name) {
        return servers.get(number - 1).directory().resolve(name);
    }

    private LaunchedServer start(int number, String[] variables, String... options) {
        List<String> arguments = new ArrayList<>(List.of("server"));
        arguments.addAll(List.of(options));
        return servers.get(number - 1).startCommand(command(number, variables, arguments.toArray(String[]::new)));
    }

    private String done(int number, String... arguments) {
        LaunchedServer.Result result = run(number, arguments);
        assertEquals(0, result.code(), result::toString);
        return result.out();
    }

    private LaunchedServer.Result run(int number, String... arguments) {
        return Launcher.run(file(number, ""), command(number, new String[0], arguments));
    }

    private List<String> command(int number, String[] variables, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("env", "-u", "AWA_BIND", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + file(number, "hosts")));
        command.addAll(List.of(variables));
        command.addAll(Launcher.command(arguments));
        return Namespaces.command(number, command);
    }
}
