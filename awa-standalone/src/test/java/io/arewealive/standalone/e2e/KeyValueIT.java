package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Refusal;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.RemoteServer;
import io.arewealive.jmx.Server;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The key-value store of three servers, used by command, by JMX and from Java. Each test leaves all three servers running. */
@TestInstance(Lifecycle.PER_CLASS)
class KeyValueIT {

    private static final int CLIENTS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private LaunchedCluster cluster;
    private Path home;

    @BeforeAll
    void start(@TempDir Path directory) {
        home = directory;
        cluster = LaunchedCluster.of(directory, 3);
    }

    /** Restarts servers that a failed test has left stopped. */
    @AfterEach
    void restore() {
        if (!cluster.servers().stream().allMatch(LaunchedServer::isRunning)) {
            cluster.restore();
        }
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("R1")
    @Tag("R5")
    @Tag("R6")
    @Tag("R7")
    void returnsExitCodeForEachResult() {
        run(0, 1, "kv", "set", "app/db/primary", "db-1");
        assertEquals("db-1\n", run(0, 2, "kv", "get", "app/db/primary").out());
        assertEquals("db-1\n", run(0, 3, "kv", "get", "app/db/primary").out());
        assertEquals("db/\n", run(0, 2, "kv", "list", "app").out());

        run(5, 2, "kv", "if", "app/db/primary", "=", "db-1", "set", "db-1");
        run(6, 2, "kv", "if", "app/db/primary", "=", "db-2", "set", "db-3");
        run(7, 2, "kv", "if", "app/none", "=", "db-2", "set", "db-3");
        run(0, 2, "kv", "if", "app/db/primary", "!=", "db-2", "set", "9");
        run(0, 2, "kv", "if", "app/db/primary", "-lt", "10", "set", "10");
        run(6, 3, "kv", "cas", "app/db/primary", "9", "11");
        run(6, 3, "kv", "cas", "app/db/primary", "--absent", "11");
        run(0, 3, "kv", "cas", "app/db/primary", "10", "11");

        run(8, 3, "kv", "list", "app/none");
        run(9, 3, "kv", "get", "app/none");
        run(9, 3, "kv", "cas", "app/none", "a", "b");
        run(9, 3, "kv", "unset", "app/none");
        run(64, 3, "kv", "set", "app/../etc", "x");
        run(0, 3, "kv", "unset", "app/db/primary");
        run(8, 1, "kv", "list", "app");
    }

    @Test
    void deletesKeysWithTheirLease() {
        String lease = run(0, 1, "kv", "lease", "grant", "60s").out().strip();
        run(0, 2, "kv", "set", "bound", "v", "--lease", lease);
        run(0, 3, "kv", "lease", "renew", lease);
        assertTrue(run(0, 1, "kv", "lease", "list").out().contains(lease));
        run(0, 3, "kv", "lease", "revoke", lease);
        run(9, 2, "kv", "get", "bound");
        run(1, 2, "kv", "lease", "renew", lease);
        // On a busy machine, the lease may expire between the two commands.
        await().atMost(TIMEOUT).untilAsserted(() -> {
            String next = run(0, 1, "kv", "lease", "grant", "1s").out().strip();
            assertTrue(Long.parseLong(next) > Long.parseLong(lease), next);
            run(0, 1, "kv", "set", "brief", "v", "--lease", next);
        });
        await("the lease expires").atMost(TIMEOUT).until(() -> get(2, "brief").isEmpty());
    }

    @Test
    @Tag("R12")
    void appliesRepeatedCommandIdOnce() {
        String id = run(0, 2, "changes", "--new-id").out().strip();
        JsonObject first = json(run(0, 1, "kv", "set", "once", "v", "--id", id, "--json"));
        JsonObject again = json(run(0, 3, "kv", "set", "once", "v", "--id", id, "--json"));

        assertFalse(first.getBoolean("already"));
        assertTrue(again.getBoolean("already"));
        assertEquals(first.getInt("revision"), again.getInt("revision"));
        assertEquals(id, again.getString("commandId"));
        run(0, 2, "changes", "--id", id);
        String arbitrary = UUID.randomUUID().toString();
        LaunchedServer.Result refused = run(1, 1, "kv", "set", "once", "w", "--id", arbitrary);
        assertTrue(refused.err().contains("--new-id"), refused::toString);
    }

    @Test
    @Tag("R8")
    void storesShellMetacharactersUnchanged() {
        List<String> hostile = List.of(
                "$(touch pwned) `touch pwned`; touch pwned",
                "it's \"quoted\" \\n \\ %s {} *",
                " spaced\tand\nbroken\r\n",
                "gr\u00fc\u00df dich \ud83d\ude00 \u202e",
                "",
                "-1",
                "@/etc/hostname");
        for (int i = 0; i < hostile.size(); i++) {
            if (i < 3) {
                runInOwnProcess(1, "kv", "set", "hostile/" + i, hostile.get(i));
            } else {
                run(0, 1, "kv", "set", "hostile/" + i, hostile.get(i));
            }
            assertArrayEquals(
                    hostile.get(i).getBytes(UTF_8),
                    get(2, "hostile/" + i).orElseThrow().value().bytes());
        }
        runInOwnProcess(1, "kv", "set", "hostile/option", "--", "--json");
        assertEquals(
                "--json\n", runInOwnProcess(2, "kv", "get", "hostile/option").out());
        assertEquals(
                hostile.get(2) + "\n",
                runInOwnProcess(3, "kv", "get", "hostile/2").out());
        assertFalse(Files.exists(cluster.server(1).directory().resolve("pwned")));
    }

    @Test
    @Tag("R8")
    @Tag("long")
    void storesLargeValuesAndNonAsciiTextInAnyLocale() throws Exception {
        byte[] bytes = new byte[KvValue.MAX_BYTES];
        new Random(7).nextBytes(bytes);
        Path file = Files.write(home.resolve("large"), bytes);
        run(0, 1, "kv", "set", "large", "--file", file.toString());
        assertArrayEquals(bytes, raw(Map.of(), 2, "kv", "get", "large", "--raw"));
        Files.write(file, new byte[KvValue.MAX_BYTES + 1]);
        run(65, 1, "kv", "set", "large", "--file", file.toString());
        assertArrayEquals(bytes, raw(Map.of(), 3, "kv", "get", "large", "--local", "--raw"));
        run(0, 1, "kv", "unset", "large");

        raw(Map.of("LC_ALL", "C"), 1, "kv", "set", "gr\u00fc\u00df", "\u00fc\ud83d\ude00");
        assertEquals(
                "\u00fc\ud83d\ude00",
                get(2, "gr\u00fc\u00df").orElseThrow().value().text());
        assertEquals(
                "\u00fc\ud83d\ude00\n",
                new String(raw(Map.of("LC_ALL", "C"), 2, "kv", "get", "gr\u00fc\u00df"), UTF_8));
    }

    @Test
    @Tag("R5")
    void letsOneOf20ConcurrentWritersWin() throws Exception {
        try (Server server = cluster.server(1).connect()) {
            server.keyValue().set("owner", KvValue.of("free"));
            server.keyValue().set("same", KvValue.of("free"));
        }
        var free = KvValue.of("free");

        List<Outcome> owners =
                atOnce(client -> new KvWrite.SetIf("owner", Operator.EQUAL, free, KvValue.of("caller-" + client), 0));
        List<Outcome> same = atOnce(client -> new KvWrite.SetIf("same", Operator.EQUAL, free, KvValue.of("taken"), 0));
        List<Outcome> missing =
                atOnce(client -> new KvWrite.SetIf("missing", Operator.EQUAL, free, KvValue.of("taken"), 0));

        assertEquals(List.of(1L, CLIENTS - 1L), count(owners, Refusal.NO_MATCH), owners::toString);
        int winner = IntStream.range(0, CLIENTS)
                .filter(client -> owners.get(client) instanceof Done)
                .findFirst()
                .orElseThrow();
        assertEquals("caller-" + winner, get(3, "owner").orElseThrow().value().text());
        assertEquals(List.of(1L, CLIENTS - 1L), count(same, Refusal.ALREADY_SET), same::toString);
        assertEquals(List.of(0L, (long) CLIENTS), count(missing, Refusal.KEY_MISSING));
    }

    @Test
    void letsMonitorRoleReadAndWatchButNotWrite() throws Exception {
        run(0, 1, "kv", "set", "looked/at", "v");
        try (RemoteAwa monitor = RemoteAwa.connect(List.of(access(2, "monitor")), TIMEOUT)) {
            KeyValue keyValue = monitor.keyValue();

            assertInstanceOf(Reading.Found.class, keyValue.get("looked/at"));
            assertInstanceOf(Reading.Found.class, keyValue.get("looked/at", Consistency.LOCAL, TIMEOUT));
            assertInstanceOf(KvChanges.Changes.class, keyValue.changes("looked", 0, 10, Duration.ZERO));
            assertTrue(keyValue.stats().keys() > 0);
            var refused = assertThrows(RemoteAwaException.class, () -> keyValue.set("looked/at", KvValue.of("w")));
            assertEquals(RemoteAwaException.Reason.NOT_ALLOWED, refused.reason());
            assertThrows(RemoteAwaException.class, () -> keyValue.grant(Duration.ofSeconds(30)));
        }
        Path group = Files.createDirectories(
                home.resolve("group/run")); // the files that members of the server's group can read
        for (String file : List.of("control.properties", "monitor.properties")) {
            Files.copy(cluster.server(2).data().resolve("run").resolve(file), group.resolve(file));
        }
        String data = group.getParent().toString();
        assertEquals("v\n", run(0, 2, "kv", "get", "looked/at", "--data", data).out());
        LaunchedServer.Result refused = run(77, 2, "kv", "set", "looked/at", "w", "--data", data);
        assertEquals(1, refused.err().lines().count(), refused::toString);
        assertEquals("v", get(2, "looked/at").orElseThrow().value().text());
    }

    @Test
    @Tag("R12")
    @Tag("long")
    void watchersContinueWithoutGapAfterServerFailure() throws Exception {
        var received = new CopyOnWriteArrayList<Long>();
        List<Long> written = new ArrayList<>();
        long since;
        try (Server server = cluster.server(2).connect()) {
            since = server.keyValue().stats().revision();
        }
        Path printed = home.resolve("watched");
        Process command = Launcher.builder(
                        cluster.server(1).directory(),
                        Launcher.command("kv", "watch", "watched/", "--since", Long.toString(since), "--json"))
                .redirectOutput(printed.toFile())
                .redirectError(home.resolve("watched.err").toFile())
                .start();
        try (RemoteAwa watching = RemoteAwa.connect(List.of(access(1, "monitor"), access(3, "monitor")), TIMEOUT);
                var watch = watching.keyValue().watch("watched/", since, new RevisionRecorder(received))) {
            write(written, 3);
            await("the first changes")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> received.equals(written) && lines(printed) == 3);

            cluster.server(1).kill9();
            write(written, 3);
            await("the watch has moved to another server")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> received.equals(written));

            cluster.restore();
            write(written, 1);
            await("the watch command continues")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> lines(printed) == written.size());
            await("the watch of the Java client continues").atMost(TIMEOUT).until(() -> received.equals(written));
            assertTrue(
                    watch.revision() >= written.get(written.size() - 1)); // AWA's own keys also increase the revision
        } finally {
            command.destroyForcibly().waitFor();
        }
        assertEquals(
                written,
                Files.readAllLines(printed).stream()
                        .map(line -> Json.createReader(new StringReader(line)).readObject())
                        .map(change -> change.getJsonNumber("revision").longValue())
                        .toList());
    }

    @Test
    @Tag("R1")
    @Tag("R6")
    @Tag("long")
    void withoutQuorumReadsOnlyLocalCopyAndWritesNothing() {
        run(0, 1, "kv", "set", "majority", "there");
        LaunchedServer survivor = cluster.server(1);
        cluster.server(2).kill9();
        cluster.server(3).kill9();
        await("the survivor reports neither quorum nor leader")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> !survivor.status().getBoolean("quorum")
                        && survivor.status().getString("leader", "").isEmpty());

        LaunchedServer.Result written = run(106, 1, "kv", "set", "majority", "gone");
        assertTrue(written.err().contains("nothing was written"), written::toString);
        run(106, 1, "kv", "unset", "majority");
        run(106, 1, "kv", "get", "majority", "--timeout", "2");
        run(106, 1, "kv", "list", "--timeout", "2");
        run(106, 1, "lock", "list", "--timeout", "2");
        LaunchedServer.Result local = run(0, 1, "kv", "get", "majority", "--local");
        assertEquals("there\n", local.out());
        assertTrue(
                local.err().matches("(?s)awa: local copy of db-1 at revision \\d+, last known .* ago\\n"), local.err());
        survivor.kill9();
        run(69, 1, "kv", "get", "majority", "--local");

        cluster.restore();
        assertEquals("there\n", run(0, 2, "kv", "get", "majority").out());
    }

    @Test
    @Tag("R6")
    @Tag("R12")
    void appliesWriteOfUnknownOutcomeOnceWhenRepeated() throws Exception {
        String name = cluster.server(1).status().getString("leader");
        LaunchedServer leader = server(name);
        List<LaunchedServer> others =
                cluster.servers().stream().filter(node -> node != leader).toList();
        CommandId id;
        var write = new KvWrite.Set("unseen", KvValue.of("v"), 0);
        Outcome outcome;
        try (Server server = leader.connect()) {
            id = server.keyValue().newCommandId();
            for (LaunchedServer other : others) {
                other.signal("STOP");
            }
            outcome = server.keyValue().write(id, write, Duration.ofMillis(300));
        } finally {
            for (LaunchedServer other : others) {
                other.signal("CONT");
            }
        }
        cluster.awaitAllOnline();

        assertInstanceOf(Outcome.Unknown.class, outcome);
        int node = cluster.servers().indexOf(others.get(0)) + 1;
        run(0, node, "kv", "set", "unseen", "v", "--id", id.toString());
        run(0, node, "changes", "--id", id.toString());
        try (Server server = others.get(1).connect()) {
            var changes = assertInstanceOf(
                    KvChanges.Changes.class, server.keyValue().changes("unseen", 0, 10, Duration.ZERO));
            await().atMost(TIMEOUT).until(() -> get(node, "unseen").isPresent());
            assertTrue(changes.changes().size() <= 1, changes::toString);
        }
    }

    /**
     * The command must write before the leader notices that the others hang. If it is too slow, it reports that nothing was written, and
     * the test tries again.
     */
    @Test
    @Tag("R6")
    void returns124AndCommandIdWhenWriteTimesOut() throws Exception {
        LaunchedServer.Result written = null;
        for (int attempt = 0; attempt < 5 && (written == null || written.code() != 124); attempt++) {
            String name = cluster.server(1).status().getString("leader");
            List<LaunchedServer> others = cluster.servers().stream()
                    .filter(node -> !node.name().equals(name))
                    .toList();
            int leader = cluster.servers().indexOf(server(name)) + 1;
            for (LaunchedServer other : others) {
                other.signal("STOP");
            }
            try {
                written = cluster.server(leader).awa("kv", "set", "unanswered", "v", "--timeout", "1");
            } finally {
                for (LaunchedServer other : others) {
                    other.signal("CONT");
                }
            }
            cluster.awaitAllOnline();
            assertTrue(written.code() == 124 || written.code() == 106, written::toString);
        }
        assertEquals(124, written.code(), written::toString);
        var id = Pattern.compile("awa changes --id ([0-9a-f-]{36})").matcher(written.err());
        assertTrue(id.find(), written::toString);
        String commandId = id.group(1);
        run(0, 1, "kv", "set", "unanswered", "v", "--id", commandId);
        run(0, 2, "changes", "--id", commandId);
    }

    private LaunchedServer server(String name) {
        return cluster.servers().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void write(List<Long> written, int count) {
        try (Server server = cluster.server(2).connect()) {
            for (int i = 0; i < count; i++) {
                var id = server.keyValue().newCommandId();
                var write = new KvWrite.Set("watched/" + written.size(), KvValue.of("v"), 0);
                await("a write")
                        .atMost(LaunchedServer.LONGEST)
                        .until(() -> server.keyValue().write(id, write, TIMEOUT) instanceof Done);
                var outcome = assertInstanceOf(Done.class, server.keyValue().write(id, write, TIMEOUT));
                written.add(outcome.number());
                server.keyValue().set("other", KvValue.of("v"));
            }
        }
    }

    private List<Outcome> atOnce(IntFunction<KvWrite> writes) throws Exception {
        var threads = Executors.newFixedThreadPool(CLIENTS);
        var ready = new CountDownLatch(CLIENTS);
        try {
            List<Future<Outcome>> outcomes = IntStream.range(0, CLIENTS)
                    .mapToObj(client -> threads.submit(() -> {
                        try (Server server = cluster.server(1 + client % 3).connect()) {
                            ready.countDown();
                            ready.await();
                            return server.keyValue()
                                    .write(
                                            server.keyValue().newCommandId(),
                                            writes.apply(client),
                                            LaunchedServer.LONGEST);
                        }
                    }))
                    .toList();
            List<Outcome> all = new ArrayList<>();
            for (Future<Outcome> outcome : outcomes) {
                all.add(outcome.get(LaunchedServer.LONGEST.toSeconds(), TimeUnit.SECONDS));
            }
            return all;
        } finally {
            threads.shutdownNow();
        }
    }

    private static List<Long> count(List<Outcome> outcomes, Refusal why) {
        return List.of(
                outcomes.stream().filter(Outcome::isDone).count(),
                outcomes.stream().filter(outcome -> outcome.isRefused(why)).count());
    }

    private LaunchedServer.Result runInOwnProcess(int node, String... arguments) {
        LaunchedServer.Result result = cluster.server(node).runInOwnProcess(arguments);
        assertEquals(0, result.code(), () -> List.of(arguments) + ": " + result);
        return result;
    }

    private LaunchedServer.Result run(int code, int node, String... arguments) {
        LaunchedServer.Result result = cluster.server(node).awa(arguments);
        assertEquals(code, result.code(), () -> List.of(arguments) + ": " + result);
        return result;
    }

    private Optional<KvEntry> get(int node, String key) {
        try (Server server = cluster.server(node).connect()) {
            Reading<Optional<KvEntry>> reading = server.keyValue().get(key);
            return reading instanceof Reading.Found<Optional<KvEntry>> found ? found.value() : Optional.empty();
        }
    }

    private byte[] raw(Map<String, String> environment, int node, String... arguments) throws Exception {
        Path out = home.resolve("raw");
        var builder = Launcher.builder(cluster.server(node).directory(), Launcher.command(arguments));
        builder.environment().putAll(environment);
        Process process = builder.redirectOutput(out.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertTrue(process.waitFor(LaunchedServer.LONGEST.toSeconds(), TimeUnit.SECONDS));
        assertEquals(0, process.exitValue(), () -> List.of(arguments).toString());
        return Files.readAllBytes(out);
    }

    private Supplier<RemoteServer> access(int node, String role) {
        return () -> {
            var access = new Properties();
            try (var reader =
                    Files.newBufferedReader(cluster.server(node).data().resolve("run/" + role + ".properties"))) {
                access.load(reader);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new RemoteServer(
                    access.getProperty("url"), access.getProperty("user"), access.getProperty("password"));
        };
    }

    private static JsonObject json(LaunchedServer.Result result) {
        return Json.createReader(new StringReader(result.out())).readObject();
    }

    private static long lines(Path file) throws IOException {
        return Files.readAllLines(file).size();
    }

    /** Records the revisions in the order of their arrival. */
    private record RevisionRecorder(List<Long> received) implements KvListener {
        @Override
        public void changed(KvChange change) {
            received.add(change.revision());
        }

        @Override
        public void lost(long after, long resumed) {
            received.add(-resumed);
        }
    }
}
