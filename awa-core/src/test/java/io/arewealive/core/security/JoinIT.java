package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the holder of a valid join token receives the cluster's files, and the token reaches only the server that it is meant for. */
class JoinIT {

    @TempDir
    private static Path home;

    private static Path orders;
    private static Path other;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final ClusterKeys keys = open(orders);
    private final JoinTokens tokens = new JoinTokens(keys);

    @BeforeAll
    static void createClusters() {
        orders = home.resolve("orders");
        other = home.resolve("other");
        Init.run(InitRequest.parse("--dir", orders.toString(), "--cluster", "orders", "--host", "127.0.0.1"));
        Init.run(InitRequest.parse("--dir", other.toString(), "--cluster", "other", "--host", "127.0.0.1"));
    }

    @AfterEach
    void revoke() {
        tokens.revokeAll();
    }

    private ClusterKeys open(Path directory) {
        return ClusterKeys.open(directory.resolve(ClusterFiles.KEYS), new ClusterFiles(directory).password(), now::get);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_800, 3_600})
    void acceptsTokenUntilItExpires(int seconds, @TempDir Path target) throws Exception {
        Instant expiry = now.get().truncatedTo(ChronoUnit.SECONDS).plusSeconds(seconds);
        JoinToken token = tokens.create(expiry);
        tokens.create(expiry.plusSeconds(1));

        now.set(expiry);
        assertRefused(keys, token, target, "does not accept");

        now.set(expiry.minusMillis(1));
        join(keys, JoinToken.parse(token.text()), target);
        for (String name : ClusterFiles.ALL) {
            assertTrue(new ClusterFiles(orders).equalsIn(new ClusterFiles(target), name), name);
        }
    }

    @Test
    void writesOverridesIntoNewAndExistingSettingsAndKeepsThemLater(@TempDir Path target) throws Exception {
        JoinToken token = tokens.create(now.get().plusSeconds(60));

        join(keys, token, target, Map.of("awa.node.witness", "false"));
        assertEquals(List.of("awa.node.witness=false"), witnessLines(target));
        join(keys, token, target, Map.of("awa.node.witness", "true"));
        assertEquals(List.of("awa.node.witness=true"), witnessLines(target));
        join(keys, token, target);
        assertEquals(List.of("awa.node.witness=true"), witnessLines(target));
    }

    private static List<String> witnessLines(Path directory) throws IOException {
        return Files.readAllLines(directory.resolve(NodePart.SETTINGS)).stream()
                .filter(line -> line.contains("witness"))
                .toList();
    }

    @Test
    void refusesWrongAndRevokedSecrets(@TempDir Path target) throws Exception {
        JoinToken token = tokens.create(now.get().plusSeconds(60));
        assertRefused(
                keys, new JoinToken(token.certificate(), "0".repeat(JoinToken.DIGITS)), target, "does not accept");

        assertEquals(1, tokens.revokeAll());
        assertRefused(keys, token, target, "does not accept");
    }

    @Test
    void doesNotSendSecretToServerWithOtherKeys(@TempDir Path target) throws Exception {
        ClusterKeys impostor = open(other);
        new JoinTokens(impostor).create(now.get().plusSeconds(60));

        assertRefused(impostor, tokens.create(now.get().plusSeconds(60)), target, "the token was not sent");
    }

    @Test
    void keepsFilesOfAnotherCluster() throws Exception {
        JoinToken token = tokens.create(now.get().plusSeconds(60));

        assertTrue(assertThrows(InitException.class, () -> join(keys, token, other))
                .getMessage()
                .contains("another cluster"));
        assertEquals("other", new ClusterFiles(other).clusterName());
    }

    @Test
    void refusesKeysThatWouldCutTheNodeOff() throws Exception {
        KeyFile file = keys.copy();
        var rotation = new KeyRotation(KeyMaker.ofThisJava(), orders, "orders");
        rotation.advance(file);
        rotation.advance(file);

        assertTrue(assertThrows(InitException.class, () -> keys.install(file.bytes()))
                .getMessage()
                .contains("more than one key rotation stage"));
        assertEquals(1, keys.copy().entries().size());
    }

    private static void assertRefused(ClusterKeys server, JoinToken token, Path target, String reason)
            throws IOException {
        InitException refusal = assertThrows(InitException.class, () -> join(server, token, target));
        assertEquals(77, refusal.exitCode(), refusal::toString);
        assertTrue(refusal.getMessage().contains(reason), refusal::toString);
        try (Stream<Path> files = Files.list(target)) {
            assertEquals(List.of(), files.toList());
        }
    }

    private static void join(ClusterKeys server, JoinToken token, Path target) throws IOException {
        join(server, token, target, Map.of());
    }

    private static void join(ClusterKeys server, JoinToken token, Path target, Map<String, String> overrides)
            throws IOException {
        try (var listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> answerOnce(listening, server)).start();
            String address = "127.0.0.1:" + listening.getLocalPort();
            InitRequest request = InitRequest.parse("--dir", target.toString(), "--join", address);
            Init.join(request, new JoinClient("127.0.0.1", listening.getLocalPort(), token), List.of(), overrides);
        }
    }

    private static void answerOnce(ServerSocket listening, ClusterKeys server) {
        try (Socket accepted = listening.accept()) {
            accepted.getInputStream().skipNBytes(Integer.BYTES);
            JoinServer.answer(accepted, server);
        } catch (IOException e) {
            // The client has ended the handshake.
        }
    }
}
