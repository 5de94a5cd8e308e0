package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException;
import io.arewealive.command.Outcome;
import io.arewealive.core.network.Outsider;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Clusters with keys. They admit nodes that have the keys, reject nodes with no keys or others, and continue while their keys are renewed. */
@Tag("A20")
@EnabledOnOs(OS.LINUX)
class KeysIT {

    @TempDir
    private Path home;

    @Test
    void admitsOnlyNodesWithKeysAndReportsRejectionOnBothSides() {
        Path own = keys("ours");
        Path foreign = keys("foreign");
        try (var cluster = cluster(own);
                var others = cluster(foreign);
                var withoutKeys = new TestCluster(home, Transport.TCP)) {
            cluster.startAll(17_960, "a", "b", "c");
            assertEquals("tls", cluster.node("a").status().security());
            assertInstanceOf(Outcome.Done.class, cluster.node("b").nodes().add("row", "127.1.0.1", 1));
            long term = cluster.node("a").status().term();

            others.start("other", 17_970, false, 17_960);
            withoutKeys.start("stranger", 17_971, false, 17_960);

            awaiting()
                    .until(() -> hasProblem(cluster, "a", "keys: its certificate is not trusted by this cluster")
                            || hasProblem(cluster, "a", "keys: it does not accept the key of this node"));
            awaiting().until(() -> hasProblem(cluster, "a", "keys: it does not speak TLS"));
            awaiting().until(() -> hasProblem(others, "other", "keys: "));
            for (String outsider : List.of("other", "stranger")) {
                var alone = outsider.equals("other") ? others : withoutKeys;
                assertFalse(alone.node(outsider).status().quorum());
                assertEquals(List.of(), alone.node(outsider).nodes().list(), "a rejected node receives no data");
            }
            assertEquals(4, cluster.node("a").nodes().list().size());
            assertEquals(term, cluster.node("a").status().term());
            assertEquals(3, cluster.node("a").status().summary().online());
        }
    }

    @Test
    void reportsMissingKeysOnBothSides() {
        try (var keyed = cluster(keys("some"));
                var plain = new TestCluster(home, Transport.TCP)) {
            keyed.start("keyed", 17_940, true, 0);
            plain.start("plain", 17_941, true, 0);

            plain.start("without", 17_942, false, 17_940);
            keyed.start("with", 17_943, false, 17_941);

            String notJoined = "not joined a cluster yet: cannot communicate with 127.0.0.1: ";
            awaiting()
                    .until(() -> hasProblem(
                            plain,
                            "without",
                            notJoined + "no keys: it speaks TLS, and this node has no keys (awa.security.keystore)"));
            awaiting()
                    .until(() -> hasProblem(
                            keyed, "with", notJoined + "keys: it has no keys itself (awa.security.keystore)"));
            awaiting().until(() -> hasProblem(keyed, "keyed", "keys: it does not speak TLS"));
            awaiting().until(() -> hasProblem(plain, "plain", "no keys: it speaks TLS"));
        }
    }

    @Test
    void applicationRenewsKeysWithOneCall() throws Exception {
        Path keys = keys("renewed");
        byte[] before = Files.readAllBytes(keys.resolve("cluster.p12"));
        try (var cluster = cluster(keys)) {
            cluster.startAll(17_985, "a").node("a").renewKeys();
        }

        assertFalse(java.util.Arrays.equals(before, Files.readAllBytes(keys.resolve("cluster.p12"))));
    }

    @Test
    void renewsKeysInThreeStagesWithoutOutage() throws IOException {
        Path keys = keys("changing");
        try (var cluster = cluster(keys)) {
            cluster.startAll(17_975, "a", "b", "c");
            awaiting().until(() -> cluster.node("a").status().voters().size() == 3);
            Optional<String> leader = cluster.node("a").status().leader();
            List<Event> events = new CopyOnWriteArrayList<>();
            cluster.node("a").addListener(events::add);

            for (int stage = 1; stage <= 3; stage++) {
                byte[] before = Files.readAllBytes(keys.resolve("cluster.p12"));
                new TestKeys(keys).renew(stage);
                assertFalse(java.util.Arrays.equals(before, Files.readAllBytes(keys.resolve("cluster.p12"))));
                String restarted = stage % 2 == 1 ? "b" : "c";
                cluster.node(restarted).close();
                awaiting().until(() -> !cluster.sees("a", restarted, NodeState.ONLINE));
                cluster.start(restarted, restarted.equals("b") ? 17_976 : 17_977, false, 17_975);
                cluster.awaitConverged("a", "b", "c");
                awaiting().until(() -> cluster.sees("a", restarted, NodeState.ONLINE));
            }

            assertEquals(leader, cluster.node("a").status().leader());
            assertTrue(
                    events.stream()
                            .filter(event -> event.stream() == EventStream.LOCAL)
                            .filter(event -> event.type() == EventType.NODE_STATUS)
                            .noneMatch(event -> "offline".equals(event.details().get("to"))),
                    events::toString);
        }
    }

    @Test
    void doesNotRecommendKeysToNodeThatHasThem() throws Exception {
        TestKeys keys = TestKeys.make(home.resolve("keys-on-loopback"));
        try (var cluster = cluster(keys.directory());
                var lines = new LogLines("to allow that, set awa.bind to another address")) {
            cluster.startAll(17_990, "a");

            awaiting().until(() -> lines.count() == 1);
        }
    }

    @Test
    @Tag("long")
    void replacesConnectionsWithRemovedKeysUnnoticed() throws Exception {
        TestKeys keys = TestKeys.make(home.resolve("keys-taken-out"));
        SSLContext old = keys.context();
        try (var cluster = cluster(keys.directory())) {
            cluster.startAll(17_990, "a", "b", "c");
            awaiting().until(() -> cluster.node("a").status().voters().size() == 3);
            long term = cluster.node("a").status().term();
            try (var existing = Outsider.tls("127.0.0.61", 17_990, old).sendHandshake();
                    var lines = new LogLines("was read again: ")) {
                awaiting().until(() -> connections().size() == 7);
                Set<String> before = connections();
                List<Event> events = new CopyOnWriteArrayList<>();
                cluster.nodes.values().forEach(node -> node.addListener(events::add));
                for (int stage = 1; stage <= 3; stage++) {
                    int reloads = 3 * stage;
                    keys.renew(stage);
                    awaiting().until(() -> lines.count() == reloads);
                    if (stage < 3) {
                        assertThrows(
                                SocketTimeoutException.class,
                                () -> existing.readResponse(50),
                                "the connection is still trusted");
                    }
                }

                assertDisconnects(existing);
                awaiting().until(() -> Collections.disjoint(connections(), before));
                assertEquals(6, connections().size(), connections()::toString);
                assertInstanceOf(Outcome.Done.class, cluster.node("b").nodes().add("row", "127.1.0.1", 1));
                assertEquals(term, cluster.node("c").status().term());
                assertTrue(events.stream().noneMatch(event -> event.type() == EventType.NODE_STATUS), events::toString);
            }
        }
    }

    private static void assertDisconnects(Outsider outsider) throws IOException {
        try {
            outsider.readResponse(10_000);
        } catch (SocketException e) {
            // a reset also closes the connection
        }
    }

    @Test
    void warnsOfExpiringKeysAndRefusesStartWithUnusableOnes() throws IOException {
        Path keys = keys("ending");
        Instant nearTheEnd = Instant.now().plusSeconds(3_653L * 86_400 - 30L * 86_400);
        try (var cluster = cluster(keys).withClock(() -> nearTheEnd)) {
            cluster.start("a", 17_985, true, 0);
            awaiting().until(() -> hasProblem(cluster, "a", "its TLS keys expire on "));
        }
        try (var cluster = cluster(keys).withClock(() -> nearTheEnd.plusSeconds(60L * 86_400))) {
            var expired = assertThrows(StartException.class, () -> cluster.start("b", 17_986, true, 0));
            assertTrue(String.valueOf(expired.getMessage()).contains("no key in"), expired.getMessage());
            assertEquals(78, expired.reason().exitCode());
        }
        try (var cluster = cluster(keys).withClock(() -> Instant.parse("2016-01-01T00:00:00Z"))) {
            var notYetValid = assertThrows(StartException.class, () -> cluster.start("e", 17_988, true, 0));
            assertTrue(
                    String.valueOf(notYetValid.getMessage())
                            .startsWith("the clock of this machine is wrong: it says 2016-01-01T00:00:00Z"),
                    notYetValid.getMessage());
            assertEquals(
                    75,
                    notYetValid.reason().exitCode(),
                    "a temporary failure, because a time server may correct the clock");
        }
        Files.write(keys.resolve("cluster.p12"), new byte[] {1, 2, 3});
        try (var cluster = cluster(keys)) {
            var damaged = assertThrows(StartException.class, () -> cluster.start("c", 17_987, true, 0));
            assertTrue(String.valueOf(damaged.getMessage()).contains("cluster.p12"), damaged.getMessage());
        }
    }

    @Test
    void keepsKeysAndReportsUnusableFile() throws IOException {
        Path keys = keys("replaced");
        Path copy = Files.createDirectories(home.resolve("keys-copy"));
        copy(keys, copy);
        try (var cluster = cluster(keys)) {
            cluster.start("a", 17_955, true, 0);
            awaiting().until(() -> cluster.node("a").awaitJoined(Duration.ofMillis(100)));

            Files.write(keys.resolve("cluster.p12"), new byte[] {1, 2, 3});
            awaiting().until(() -> hasProblem(cluster, "a", "is now unusable"));

            cluster.with("awa.security.keystore", copy.toString()).start("b", 17_956, false, 17_955);
            cluster.awaitConverged("a", "b");
        }
    }

    /**
     * Simulates the restore of a wrong backup. The other nodes are healthy, and the node reports the problem as its own until it has the
     * right keys.
     */
    @Test
    @Tag("long")
    void memberWithForeignKeysReportsItselfAndRecovers() throws IOException {
        Path own = keys("right");
        Path copied = Files.createDirectories(home.resolve("keys-copied"));
        copy(keys("wrong"), copied);
        try (var cluster = cluster(own)) {
            cluster.startAll(17_945, "a", "b", "c");
            cluster.node("c").close();
            cluster.with("awa.security.keystore", copied.toString()).start("c", 17_947, false, 17_945);

            awaiting().until(() -> hasProblem(cluster, "c", "this node is isolated, the others may be online"));
            awaiting()
                    .until(() ->
                            cluster.sees("c", "a", NodeState.OFFLINE) || cluster.sees("c", "a", NodeState.UNKNOWN));
            assertEquals(
                    List.of(),
                    cluster.node("c").status().problems().stream()
                            .filter(problem -> problem.remedy().contains("awa node delete"))
                            .toList());

            copy(own, copied);
            cluster.awaitConverged("a", "b", "c");
        }
    }

    /** Copies one file after the other, like {@code scp}. */
    private static void copy(Path from, Path to) throws IOException {
        for (String file : List.of("cluster.p12", "cluster.password")) {
            Files.copy(
                    from.resolve(file),
                    to.resolve(file),
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path keys(String name) {
        return TestKeys.make(home.resolve("keys-" + name)).directory();
    }

    /** Identifies connections by the names of the threads that read them. */
    private static Set<String> connections() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.contains("-receive-"))
                .collect(Collectors.toSet());
    }

    private TestCluster cluster(Path keys) {
        return new TestCluster(home, Transport.TCP).withLongTimeout().with("awa.security.keystore", keys.toString());
    }

    private static boolean hasProblem(TestCluster cluster, String viewer, String text) {
        return cluster.node(viewer).status().problems().stream()
                .anyMatch(problem -> problem.message().contains(text));
    }
}
