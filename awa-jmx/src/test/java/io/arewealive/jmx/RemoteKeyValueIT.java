package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Refusal;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWatch;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import io.arewealive.testkit.fake.FakeKeyValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the key-value store through two real connectors that show the same store, like two servers of a cluster. */
class RemoteKeyValueIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final KvValue ODD = KvValue.of(new byte[] {(byte) 0xff, 0, 10, 39});

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final FakeAwa awa = FakeAwa.threeNodes();
    private final List<JmxServer> connectors = new ArrayList<>();
    private final List<Supplier<RemoteServer>> servers = new ArrayList<>();
    private AutoCloseable extension;
    private RemoteAwa remote;
    private KeyValue keyValue;

    @BeforeEach
    void connect() throws Exception {
        extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, server));
        for (int i = 0; i < 2; i++) {
            var connector = JmxServer.start(server);
            connectors.add(connector);
            servers.add(() -> new RemoteServer(connector.url().toString(), "operator", "secret"));
        }
        remote = RemoteAwa.connect(servers, TIMEOUT);
        keyValue = remote.keyValue();
    }

    @AfterEach
    void disconnect() throws Exception {
        remote.close();
        for (var connector : connectors) {
            connector.close();
        }
        extension.close();
    }

    static Stream<KvWrite> writes() {
        var one = KvValue.of("1");
        return Stream.of(
                new KvWrite.Set("k", ODD, 0),
                new KvWrite.SetIf("k", Operator.NUMBER_LESS, KvValue.of("2"), ODD, 0),
                new KvWrite.SetIf("k", Operator.EQUAL, KvValue.of(""), one, 0),
                new KvWrite.SetIf("none", Operator.EQUAL, one, one, 0),
                new KvWrite.CompareAndSet("k", Optional.of(one), ODD, 0),
                new KvWrite.CompareAndSet("k", Optional.empty(), ODD, 0),
                new KvWrite.SetAtRevision("k", 1, ODD, 1),
                new KvWrite.SetAtRevision("k", 7, ODD, 0),
                new KvWrite.Unset("k"),
                new KvWrite.Unset("none"),
                new KvWrite.UnsetAtRevision("k", 1),
                new KvWrite.Grant(Duration.ofMillis(1_500)),
                new KvWrite.Renew(1),
                new KvWrite.Renew(9),
                new KvWrite.Revoke(1));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void remoteWriteHasSameEffectAsLocalOne(KvWrite write) {
        var local = new FakeKeyValue(() -> "operator");
        for (KeyValue each : List.of(local, awa.keyValue())) {
            each.set("k", KvValue.of("1"));
            each.grant(Duration.ofSeconds(30));
        }
        var id = CommandId.madeAt(1);

        assertEquals(local.write(id, write, TIMEOUT), keyValue.write(id, write, TIMEOUT));

        assertEquals(local.stats(), keyValue.stats());
        assertEquals(local.leases(), keyValue.leases());
        assertEquals(local.get("k"), keyValue.get("k"));
        assertEquals(local.list(""), keyValue.list(""));
    }

    static Stream<Outcome> outcomes() {
        var id = CommandId.madeAt(1);
        return Stream.of(
                new Done(id, 4, 5, true, 1),
                new Outcome.Pending(id, "h"),
                new Outcome.Refused(id, Refusal.NO_MATCH, 3, "a"),
                new Outcome.Refused(id, Refusal.KEY_MISSING, "b"),
                new Outcome.Refused(id, Refusal.FULL, "c"),
                new Outcome.Refused(id, Refusal.TOO_MANY_LEASES, "d"),
                new Outcome.NoQuorum(id, "e"),
                new Outcome.NoLeader(id, "f"),
                new Outcome.Unknown(id, "g"),
                new Outcome.Unknown(id, "i", true));
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    @Tag("R6")
    void returnsEachOutcomeUnchanged(Outcome outcome) {
        awa.keyValue().respondWith(id -> outcome);

        assertEquals(outcome, keyValue.set("k", ODD));
    }

    static Stream<Reading<?>> readings() {
        return Stream.of(new Reading.NoQuorum<>("1 of 3"), new Reading.NoLeader<>("an election"));
    }

    @ParameterizedTest
    @MethodSource("readings")
    @Tag("R1")
    @Tag("R6")
    void reportsReasonForLinearReadAndAnswersLocalOne(Reading<?> reading) {
        keyValue.set("k", ODD);
        awa.keyValue().reading(reading);

        assertEquals(reading, keyValue.get("k"));
        assertEquals(reading, keyValue.list(""));
        assertEquals(
                awa.keyValue().get("k", Consistency.LOCAL, TIMEOUT), keyValue.get("k", Consistency.LOCAL, TIMEOUT));
    }

    @Test
    @Tag("R8")
    void transfersValueOfOneMebibyte() {
        byte[] bytes = new byte[KvValue.MAX_BYTES];
        new java.util.Random(1).nextBytes(bytes);

        assertInstanceOf(Done.class, keyValue.set("k", KvValue.of(bytes)));

        assertEquals(awa.keyValue().get("k"), keyValue.get("k"));
        assertThrows(IllegalArgumentException.class, () -> keyValue.get("a/../b"));
    }

    @Test
    void returnsAndAwaitsChanges() throws Exception {
        remote.by("alice").keyValue().set("k", ODD);
        keyValue.unset("k");

        assertEquals(awa.keyValue().changes("", 0, 10, Duration.ZERO), keyValue.changes("", 0, 10, Duration.ZERO));
        var waiting = new AtomicBoolean(true);
        var writer = new Thread(() -> {
            Awaitility.await().atMost(TIMEOUT).until(() -> waiting.get());
            awa.keyValue().set("x", ODD);
        });
        writer.start();
        var next = (KvChanges.Changes) keyValue.changes("", 2, 10, TIMEOUT);
        assertEquals("x", next.changes().get(0).key());
        writer.join();
        awa.keyValue().compactTo(2);
        assertEquals(new KvChanges.Compacted(3, 2), keyValue.changes("", 1, 10, Duration.ZERO));
    }

    @Test
    @Tag("R12")
    void repeatsWriteAtOtherServerUnderSameId() throws Exception {
        var id = CommandId.madeAt(1);
        killServerDuringFirstWrite(each -> new Done(each, 1, 0, true, 2));

        assertEquals(new Done(id, 1, 0, true, 2), keyValue.write(id, new KvWrite.Set("k", ODD, 0), TIMEOUT));

        assertEquals(List.of(id, id), awa.keyValue().attempts());
    }

    @Test
    @Tag("R12")
    void reportsRepeatedWriteWithoutQuorumAsUnknown() {
        var id = CommandId.madeAt(1);
        killServerDuringFirstWrite(each -> new Outcome.NoQuorum(each, "1 of 3"));

        var outcome =
                assertInstanceOf(Outcome.Unknown.class, keyValue.write(id, new KvWrite.Set("k", ODD, 0), TIMEOUT));

        assertEquals(id, outcome.commandId());
        assertTrue(outcome.message().contains("1 of 3"), outcome.message());
    }

    @Test
    @Tag("R12")
    void reportsWriteWithoutResponseAsUnknown() {
        killServerDuringFirstWrite(each -> new Done(each, 1, 0, false, 2));
        connectors.get(1).kill();

        assertInstanceOf(Outcome.Unknown.class, keyValue.set("k", ODD));
    }

    /** Kills the first server during the first write. */
    private void killServerDuringFirstWrite(Function<CommandId, Outcome> outcome) {
        var first = new AtomicBoolean(true);
        awa.keyValue().respondWith(id -> {
            if (first.getAndSet(false)) {
                connectors.get(0).kill();
            }
            return outcome.apply(id);
        });
    }

    @Test
    void readsContinueAtOtherServer() throws Exception {
        keyValue.set("k", ODD);
        connectors.get(0).kill();

        assertEquals(awa.keyValue().get("k"), keyValue.get("k"));
        assertEquals(awa.nodes().list(), remote.nodes().list());
    }

    @Test
    void reconnectsToServerAtNewAddress() throws Exception {
        var only = new ArrayList<>(List.of(connectors.get(1)));
        try (var one = RemoteAwa.connect(
                List.of(() -> new RemoteServer(only.get(0).url().toString(), "operator", "secret")), TIMEOUT)) {
            one.keyValue().set("k", ODD);
            connectors.get(1).kill();
            assertThrows(RemoteAwaException.class, one::status);

            var restarted = JmxServer.start(server);
            connectors.add(restarted);
            only.set(0, restarted);

            assertEquals(awa.keyValue().get("k"), one.keyValue().get("k"));
        }
    }

    @Test
    void watchContinuesAtOtherServerWithoutGap() throws Exception {
        var listener = new RecordingListener();
        try (KvWatch watch = keyValue.watch("k", 0, listener)) {
            keyValue.set("k1", ODD);
            awaitChanges(listener, 1);
            connectors.get(0).kill();
            awa.keyValue().set("k2", ODD);
            awa.keyValue().set("x", ODD);
            awa.keyValue().set("k3", ODD);
            awaitChanges(listener, 3);

            assertEquals(List.of("k1", "k2", "k3"), listener.keys());
            Awaitility.await().atMost(TIMEOUT).until(() -> watch.revision() == 4);
        }
    }

    @Test
    void watchReportsMissedChangesAndContinues() {
        for (int i = 0; i < 5; i++) {
            awa.keyValue().set("k" + i, ODD);
        }
        awa.keyValue().compactTo(3);
        var listener = new RecordingListener();
        try (var watch = keyValue.watch("", 1, listener)) {
            Awaitility.await().atMost(TIMEOUT).until(() -> !listener.lost.isEmpty());
            assertEquals(List.of("1-5"), listener.lost);
            awa.keyValue().set("k9", ODD);
            awaitChanges(listener, 1);
            assertEquals(List.of("k9"), listener.keys());
            assertEquals(6, watch.revision());
        }
    }

    @Test
    @SuppressWarnings("try") // the watches only need to be open
    void limitsWatchesAndLeavesNoThread() {
        for (int i = 0; i < 16; i++) {
            keyValue.watch("", 0, new RecordingListener());
        }
        var failure = assertThrows(IllegalStateException.class, () -> keyValue.watch("", 0, new RecordingListener()));
        assertTrue(failure.getMessage().contains("16 watches"), failure.getMessage());

        remote.close();

        Awaitility.await().atMost(TIMEOUT).until(() -> threads("awa-kv-watch") == 0);
        assertThrows(IllegalStateException.class, () -> keyValue.watch("", 0, new RecordingListener()));
    }

    @Test
    void closedWatchDeliversNothingMore() {
        var listener = new RecordingListener();
        for (int i = 0; i < 40; i++) {
            keyValue.watch("", 0, listener).close();
        }
        Awaitility.await().atMost(TIMEOUT).until(() -> threads("awa-kv-watch") == 0);

        awa.keyValue().set("k", ODD);

        try (var watch = keyValue.watch("", 1, listener)) {
            assertEquals(1, watch.revision());
            assertEquals(List.of(), listener.keys());
        }
    }

    /** Records all changes and gaps. */
    private static final class RecordingListener implements KvListener {
        final List<KvChange> changes = new CopyOnWriteArrayList<>();
        final List<String> lost = new CopyOnWriteArrayList<>();

        @Override
        public void changed(KvChange change) {
            changes.add(change);
        }

        @Override
        public void lost(long after, long resumed) {
            lost.add(after + "-" + resumed);
        }

        List<String> keys() {
            return changes.stream().map(KvChange::key).toList();
        }
    }

    private static void awaitChanges(RecordingListener listener, int count) {
        Awaitility.await().atMost(TIMEOUT).until(() -> listener.changes.size() >= count);
    }

    private static long threads(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix))
                .count();
    }
}
