package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Jdks;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the JMX port of real servers: by commands with {@code --at}, and by a program that has only the JDK. */
class JmxPortIT {

    @TempDir
    private Path home;

    private LaunchedServer server;
    private int port;

    @BeforeEach
    void prepare() throws IOException {
        server = new LaunchedServer(home, "db-1").withoutDatabase();
        port = Ports.free();
        secret("alice.password", "alice-knows-this");
        secret("bob.password", "bob-knows-this-too");
        settings(
                "awa.jmx.port=" + port,
                "awa.jmx.users.alice.password=${file:alice.password}",
                "awa.jmx.users.alice.role=operator",
                "awa.jmx.users.bob.password=${file:bob.password}");
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    @Tag("G14")
    void commandsConnectAsUserFromSettings() throws Exception {
        secret("mallory.password", "mallory-has-guessed");
        Path monitor = client("bob", "bob.password");
        Path wrong = client("alice", "mallory.password");
        server.start("--first").awaitServing();

        LaunchedServer.Result edit = server.awa("node", "add", "db-2", "127.1.0.2", "7800", "--at", at());
        LaunchedServer.Result changes = server.awa("changes", "--at", at());
        assertEquals(0, edit.code(), edit::toString);
        assertTrue(changes.out().contains("alice ("), changes::toString);

        LaunchedServer.Result listed = server.awa("node", "list", "--at", at(), "--config", monitor.toString());
        LaunchedServer.Result rejectedWrite =
                server.awa("node", "delete", "db-2", "--at", at(), "--config", monitor.toString());
        assertEquals(0, listed.code(), listed::toString);
        assertTrue(listed.out().contains("db-2"), listed::toString);
        assertEquals(77, rejectedWrite.code(), rejectedWrite::toString);

        Path checks =
                Files.writeString(home.resolve("checks.json"), "{\"x\":{\"type\":\"file_exists\",\"path\":\"/x\"}}");
        LaunchedServer.Result rejectedCheck =
                server.awa("check", "-f", checks.toString(), "--at", at(), "--config", monitor.toString());
        assertEquals(3, rejectedCheck.code(), "nothing was checked: " + rejectedCheck);
        assertTrue(rejectedCheck.err().contains("bob may not call begin"), rejectedCheck::toString);

        LaunchedServer.Result refused = server.awa("node", "list", "--at", at(), "--config", wrong.toString());
        assertEquals(77, refused.code(), refused::toString);
        assertEquals(1, refused.err().lines().count(), refused::toString);

        LaunchedServer.Result shown = server.awa("config", "show");
        assertTrue(shown.out().contains("awa.jmx.users.alice.password=***"), shown::toString);
        assertFalse((shown.out() + server.log()).contains("knows-this"), shown::toString);
    }

    @Test
    void refusesStartWithUnprotectedOrUsedPort() throws Exception {
        settings("awa.jmx.port=" + port, "awa.jmx.bind=0.0.0.0", "awa.jmx.users.bob.password=${file:bob.password}");
        LaunchedServer.Result clear = server.awa("server", "--first");
        assertEquals(78, clear.code(), clear::toString);
        assertTrue(
                clear.err().contains("awa.jmx.bind") && clear.err().contains("awa.security.keystore"), clear::toString);

        settings("awa.jmx.port=" + port, "awa.jmx.users.bob.password=${file:bob.password}");
        try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            LaunchedServer.Result second = server.awa("server", "--first");
            assertEquals(76, second.code(), second::toString);
            assertEquals(
                    1,
                    second.err()
                            .lines()
                            .filter(line -> line.contains(":" + taken.getLocalPort()))
                            .count(),
                    second::toString);
        }
    }

    @Test
    void usesTlsWithKeysAndServesClientsWithOnlyTheJdk() throws Exception {
        assertEquals(
                0, server.awa("init", "--name", "db-1", "--host", "127.0.0.1").code());
        Files.writeString(
                server.directory().resolve("node.properties"), "awa.node.name=db-1\nawa.node.host=127.0.0.1\n");
        keytool(
                "-exportcert",
                "-rfc",
                "-alias",
                "key-1",
                "-keystore",
                "cluster.p12",
                "-storepass:file",
                "cluster.password",
                "-file",
                "cluster.pem");
        keytool(
                "-importcert",
                "-noprompt",
                "-alias",
                "awa",
                "-file",
                "cluster.pem",
                "-keystore",
                "trust.p12",
                "-storepass",
                "changeit");
        Path clientSettings = Files.writeString(server.directory().resolve("desk.properties"), """
                awa.jmx.client.trust=cluster.pem
                awa.jmx.client.user=alice
                awa.jmx.client.password=${file:alice.password}
                """);
        server.start("--first").awaitServing();

        // The server creates its certificate during the first connection.
        LaunchedServer.Result byKeys = server.awa("node", "list", "--at", at(), "--timeout", "60");
        assertEquals(0, byKeys.code(), byKeys::toString);
        LaunchedServer.Result byPem = server.awa("node", "list", "--at", at(), "--config", clientSettings.toString());
        assertEquals(0, byPem.code(), byPem::toString);

        LaunchedServer.Result operator = client("trust.p12", "alice", "alice-knows-this");
        assertEquals(0, operator.code(), operator::toString);
        assertTrue(operator.out().contains("read Cluster NodesOnline = 1"), operator::toString);
        assertTrue(operator.out().contains("received awa.table.change"), operator::toString);

        for (Path jdk : Jdks.all()) {
            LaunchedServer.Result other = client(jdk, "trust.p12", "bob", "bob-knows-this-too");
            assertTrue(other.out().contains("read Cluster NodesOnline = 1"), () -> jdk + ": " + other);
            assertTrue(other.out().contains("refused add"), () -> jdk + ": " + other);
        }

        LaunchedServer.Result withoutTrust = client("", "alice", "alice-knows-this");
        assertEquals(3, withoutTrust.code(), withoutTrust::toString);
        assertTrue(withoutTrust.out().contains("SSLHandshakeException"), withoutTrust::toString);
    }

    private String at() {
        return "127.0.0.1:" + port;
    }

    private void settings(String... lines) throws IOException {
        Files.writeString(server.directory().resolve("awa.properties"), String.join("\n", lines) + "\n");
    }

    private void secret(String name, String text) throws IOException {
        Path file = server.directory().resolve(name);
        Files.writeString(file, text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private Path client(String user, String password) throws IOException {
        return Files.writeString(
                server.directory().resolve(user + "-" + password + ".properties"),
                "awa.jmx.client.user=" + user + "\nawa.jmx.client.password=${file:" + password + "}\n");
    }

    private LaunchedServer.Result client(String trust, String user, String password) throws Exception {
        return client(Path.of(System.getProperty("java.home")), trust, user, password);
    }

    /** Runs {@link JmxPortClient} with nothing of AWA on its class path. */
    private LaunchedServer.Result client(Path jdk, String trust, String user, String password) throws Exception {
        String entry = JmxPortClient.class.getName().replace('.', '/') + ".class";
        Path classes = server.directory().resolve("client");
        Files.createDirectories(classes.resolve(entry).getParent());
        try (var in = JmxPortClient.class.getClassLoader().getResourceAsStream(entry)) {
            Files.write(classes.resolve(entry), in.readAllBytes());
        }
        List<String> command = new ArrayList<>();
        command.add(jdk.resolve("bin").resolve("java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        if (!trust.isEmpty()) {
            command.add("-Djavax.net.ssl.trustStore=" + trust);
            command.add("-Djavax.net.ssl.trustStorePassword=changeit");
        }
        command.addAll(List.of("-cp", "client", JmxPortClient.class.getName(), Integer.toString(port), user, password));
        return Launcher.run(server.directory(), command);
    }

    private void keytool(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.add("-J-XX:TieredStopAtLevel=1");
        command.addAll(List.of(arguments));
        LaunchedServer.Result made = Launcher.run(server.directory(), command);
        assertEquals(0, made.code(), made::toString);
    }
}
