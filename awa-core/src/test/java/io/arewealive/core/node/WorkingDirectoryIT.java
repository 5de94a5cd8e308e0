package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.StartException;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Restarts nodes without a database in another working directory. The nodes are configured for other hosts, but use the transport within
 * the JVM, so they listen on no address.
 */
class WorkingDirectoryIT {

    private static final Map<String, String> FIRST = Map.of("awa.first", "true");

    @TempDir
    private Path root;

    private final Map<String, Integer> ports = Map.of("a", Ports.free(), "b", Ports.free());
    private final List<Awa> nodes = new ArrayList<>();
    private Path userHome;

    @BeforeEach
    void createUserHome() throws IOException {
        userHome = Files.createDirectory(root.resolve("home"));
    }

    @AfterEach
    void closeNodes() {
        nodes.forEach(Awa::close);
    }

    @Test
    void firstNodeRefusesToStartAndKeepsItsData() throws Exception {
        writeAndStop("release-1", FIRST);

        assertRefused("a", "release-2", "release-1");
        assertRefused("a", "release-2", "release-1");

        assertEquals(Optional.of("yes"), written(joined("a", "release-1", FIRST)));
    }

    @Test
    void userWithoutHomeDirectoryIsProtectedToo() throws Exception {
        userHome = root.resolve("missing");
        writeAndStop("release-1", FIRST);

        assertRefused("a", "release-2", "release-1");
        assertFalse(Files.exists(userHome));
    }

    @Test
    void listedNodeWaitsInsteadOfFormingACluster() throws Exception {
        writeAndStop("release-1", FIRST);

        Awa waiting = start("a", "release-2", listed());

        String reason = messages(waiting, ProblemCode.FORMATION_WAITS);
        assertTrue(reason.contains(dataOf("a", "release-1").toString()), reason);
        // A node that takes part in bootstrapping reports its progress instead.
        awaiting().until(() -> messages(waiting, ProblemCode.NOT_JOINED).contains("none of the addresses"));
    }

    @Test
    void rollingUpdateMovesToANewDirectory() throws Exception {
        Awa first = joined("a", "release-1", FIRST);
        first.keyValue().set("written", KvValue.of("yes")).orElseThrow();
        joined("b", "release-1", listed()).close();

        Awa moved = joined("b", "release-2", listed());

        assertEquals(Optional.of("yes"), written(moved));
        awaiting().until(() -> messages(moved, ProblemCode.FORMATION_WAITS).isEmpty());
        moved.close();
        assertRefused("b", "release-3", "release-2");
    }

    @Test
    void startsEmptyAfterThePreviousDirectoryWasRemoved() throws Exception {
        writeAndStop("release-1", FIRST);
        Files.move(root.resolve("release-1"), root.resolve("discarded"));

        assertEquals(Optional.empty(), written(joined("a", "release-2", FIRST)));
    }

    @Test
    void continuesWithDataThatWasMovedAlong() throws Exception {
        writeAndStop("release-1", FIRST);
        Files.move(root.resolve("release-1"), root.resolve("release-2"));

        Awa moved = joined("a", "release-2", FIRST);

        assertEquals(Optional.of("yes"), written(moved));
        moved.close();
        assertRefused("a", "release-3", "release-2");
    }

    @Test
    void loopbackNodeStartsEmptyAndLeavesNoFileInTheHomeDirectory() throws Exception {
        Map<String, String> onLoopback = Map.of("awa.first", "true", "awa.bind", "127.0.0.1");
        writeAndStop("test-1", onLoopback);

        assertEquals(Optional.empty(), written(joined("a", "test-2", onLoopback)));
        assertFalse(Files.exists(userHome.resolve(".local")));
    }

    @Test
    void configuredDirectoryIsUsedAsItIs() throws Exception {
        writeAndStop("release-1", FIRST);

        Awa configured = joined("a", "release-2", Map.of("awa.first", "true", "awa.data", "data"));

        assertEquals(Optional.empty(), written(configured));
    }

    private void assertRefused(String name, String workingDirectory, String previous) {
        var refused = assertThrows(StartException.class, () -> start(name, workingDirectory, FIRST));
        assertEquals(StartException.Reason.REFUSED, refused.reason());
        assertTrue(refused.getMessage().contains(dataOf(name, previous).toString()), refused::getMessage);
    }

    private void writeAndStop(String workingDirectory, Map<String, String> settings) throws Exception {
        try (Awa awa = joined("a", workingDirectory, settings)) {
            awa.keyValue().set("written", KvValue.of("yes")).orElseThrow();
        }
    }

    private static Optional<String> written(Awa awa) {
        return awa.keyValue().getText("written");
    }

    private static String messages(Awa awa, ProblemCode code) {
        return awa.status().problems().stream()
                .filter(problem -> problem.code() == code)
                .map(Problem::message)
                .collect(Collectors.joining("\n"));
    }

    private Map<String, String> listed() {
        String addresses = "127.0.0.1:" + ports.get("a") + ",127.0.0.1:" + ports.get("b");
        return Map.of("awa.bootstrap", "seeds", "awa.join", addresses);
    }

    private String cluster() {
        return "test-" + root.getFileName();
    }

    private Path dataOf(String name, String workingDirectory) {
        return root.resolve(Path.of(workingDirectory, "awa-data", cluster(), name));
    }

    private Awa joined(String name, String workingDirectory, Map<String, String> settings) throws Exception {
        Awa awa = start(name, workingDirectory, settings);
        assertTrue(awa.awaitJoined(Duration.ofMinutes(1)));
        return awa;
    }

    private Awa start(String name, String workingDirectory, Map<String, String> settings) throws IOException {
        Map<String, String> all = new TreeMap<>(settings);
        all.putIfAbsent("awa.bind", "0.0.0.0");
        all.put("awa.security.insecure", "true");
        all.put("awa.cluster", cluster());
        all.put("awa.node.name", name);
        all.put("awa.node.host", "127.0.0.1");
        all.put("awa.node.port", String.valueOf(ports.get(name)));
        all.put("awa.store", "none");
        var plan = new TestCluster.TestPlan(all, Optional.empty());
        var sources = new Sources(
                Map.of("user.home", userHome.toString(), "java.io.tmpdir", root.toString()),
                Map.of(),
                Files.createDirectories(root.resolve(workingDirectory)),
                root.resolve("none"),
                () -> "localhost");
        var assembly = new NodeAssembly(
                plan,
                ConfigLoader.load(plan, sources),
                options -> options.over(Transport.SHARED_LOOPBACK),
                (node, channel) -> {},
                UnaryOperator.identity());
        Awa awa = assembly.start();
        nodes.add(awa);
        return awa;
    }
}
