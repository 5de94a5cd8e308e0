package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key-value store of embedded nodes, with real connections, logs and disks. */
class KeyValueIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    @Tag("smoke")
    @Tag("R1")
    @Tag("R8")
    void storesValuesExactlyAndKeepsThemAfterRestart() {
        byte[] large = new byte[KvValue.MAX_BYTES];
        new Random(1).nextBytes(large);
        var odd = KvValue.of("\"quotes\" 'and' $(shell)\n\ttabs, \u0000, ünïcödé \uD83D\uDE00 ");
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_100, "a", "b", "c")) {
            done(keys(cluster, "a").set("odd", odd));
            done(keys(cluster, "b").set("large", KvValue.of(large)));
            done(keys(cluster, "c").set("empty", KvValue.of("")));
            for (String node : List.of("a", "b", "c")) {
                assertEquals(odd, value(keys(cluster, node), "odd"));
                assertArrayEquals(large, value(keys(cluster, node), "large").bytes());
                assertEquals(0, value(keys(cluster, node), "empty").size());
            }
        }
        try (var cluster = new TestCluster(directory, Transport.TCP)) {
            cluster.start("a", 18_100, false, 18_101);
            cluster.start("b", 18_101, false, 18_100);
            cluster.start("c", 18_102, false, 18_100);
            cluster.awaitConverged("a", "b", "c");
            assertEquals(odd, value(keys(cluster, "b"), "odd"));
            assertArrayEquals(large, value(keys(cluster, "c"), "large").bytes());
        }
    }

    /** An unreadable record would block a leadership permanently. */
    @Test
    void programsCannotWriteRecordsOfFailoverUnderAnyAuthor() {
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)) {
            Awa awa = cluster.start("a", 18_150, true, 0);
            awaiting().until(() -> awa.awaitJoined(Duration.ofMillis(100)));
            for (String key : List.of("awa/leadership/x", "awa/candidate/x/y", "awa/lock/x", "awa/schedule/x")) {
                var mine = new KvWrite.Set(key, KvValue.of("mine"), 0);
                var several = new KvWrite.All(List.of(new KvWrite.Set("app/x", KvValue.of("1"), 0), mine));
                for (KvWrite write : List.of(mine, several, new KvWrite.Unset(key))) {
                    for (KeyValue store : List.of(awa.keyValue(), awa.by("ops").keyValue())) {
                        Outcome outcome = store.write(store.newCommandId(), write, TIMEOUT);
                        assertTrue(outcome.isRefused(Refusal.INVALID), outcome::toString);
                    }
                }
            }
            done(awa.keyValue().set("awa/leaders", KvValue.of("mine")));
            done(awa.by("ops").keyValue().set("app/x", KvValue.of("mine")));
        }
    }

    /** Such an id has no log index, so the cluster could not recognize a retry after it has discarded the outcome. */
    @Test
    void refusesArbitraryUuidAsCommandId() {
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)) {
            Awa awa = cluster.start("a", 18_151, true, 0);
            awaiting().until(() -> awa.awaitJoined(Duration.ofMillis(100)));
            awa.failover().schedule("report", Schedule.every(Duration.ofDays(1)), due -> {});
            var id = new CommandId(UUID.randomUUID());

            List<Outcome> outcomes = List.of(
                    awa.keyValue().write(id, new KvWrite.Set("app/x", KvValue.of("1"), 0), TIMEOUT),
                    awa.log().noop(id, TIMEOUT),
                    awa.jobs().change(id, JobOperation.PAUSE, "report", TIMEOUT));

            outcomes.forEach(outcome -> assertTrue(outcome.isRefused(Refusal.INVALID), outcome::toString));
            assertEquals(Optional.empty(), awa.keyValue().getText("app/x"));
        }
    }

    /** JMX clients of the previous release create such ids. */
    @Test
    void appliesCommandIdOfAnotherProcessOnce() {
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)) {
            Awa awa = cluster.start("a", 18_152, true, 0);
            awaiting().until(() -> awa.awaitJoined(Duration.ofMillis(100)));
            CommandId id = CommandId.madeAt(1);
            var write = new KvWrite.Set("app/x", KvValue.of("1"), 0);

            var first = assertInstanceOf(Outcome.Done.class, awa.keyValue().write(id, write, TIMEOUT));
            done(awa.keyValue().set("app/x", KvValue.of("2")));
            var again = assertInstanceOf(Outcome.Done.class, awa.keyValue().write(id, write, TIMEOUT));

            assertEquals(first.number(), again.number());
            assertTrue(again.already());
            assertEquals(KvValue.of("2"), value(awa.keyValue(), "app/x"));
        }
    }

    @Test
    void appliesOperationOnceIfItsFirstWriteHadAConflict() {
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)) {
            Awa awa = cluster.start("a", 18_153, true, 0);
            awaiting().until(() -> awa.awaitJoined(Duration.ofMillis(100)));
            awa.failover().schedule("report", Schedule.every(Duration.ofDays(1)), due -> {});
            CommandId id = awa.jobs().newCommandId();
            // Leaves the same outcome under this id as a conflict with another client does.
            Outcome conflict = awa.keyValue().write(id, new KvWrite.Unset("missing"), TIMEOUT);
            assertTrue(conflict.isRefused(Refusal.KEY_MISSING), conflict::toString);

            Outcome first = awa.jobs().change(id, JobOperation.PAUSE, "report", TIMEOUT);
            awa.jobs().resume("report").orElseThrow();
            Outcome again = awa.jobs().change(id, JobOperation.PAUSE, "report", TIMEOUT);

            assertEquals(first.orElseThrow().number(), again.orElseThrow().number());
            assertTrue(again.orElseThrow().already());
        }
    }

    @Test
    @Tag("R5")
    void letsOneOf20ConcurrentWritersWin() throws Exception {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_110, "a", "b", "c")) {
            done(keys(cluster, "a").set("owner", KvValue.of("nobody")));
            List<Outcome> outcomes = new ArrayList<>();
            var barrier = new CyclicBarrier(20);
            var pool = Executors.newFixedThreadPool(20);
            List<Future<Outcome>> calls = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                KeyValue keys = keys(cluster, List.of("a", "b", "c").get(i % 3));
                KvValue mine = KvValue.of("caller " + i / 2); // two callers write the same value
                Callable<Outcome> call = () -> {
                    barrier.await();
                    return keys.setIf("owner", Operator.EQUAL, KvValue.of("nobody"), mine);
                };
                calls.add(pool.submit(call));
            }
            for (Future<Outcome> call : calls) {
                outcomes.add(call.get());
            }
            pool.shutdown();
            assertEquals(1, outcomes.stream().filter(Outcome::isDone).count(), outcomes::toString);
            assertEquals(1, count(outcomes, Refusal.ALREADY_SET), outcomes::toString);
            assertEquals(18, count(outcomes, Refusal.NO_MATCH), outcomes::toString);
        }
    }

    @Test
    @Tag("R12")
    void watchResumesAtOtherNodeAndRetryIsAppliedOnce() {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_120, "a", "b", "c")) {
            var received = new CopyOnWriteArrayList<String>();
            var watch = keys(cluster, "a").watch("w/", 0, listener(received));
            done(keys(cluster, "b").set("w/1", KvValue.of("1")));
            awaiting().until(() -> received.equals(List.of("w/1=1")));
            cluster.node("a").close();
            long revision = watch.revision();

            var id = keys(cluster, "b").newCommandId();
            var write = new KvWrite.Set("w/2", KvValue.of("2"), 0);
            awaiting().until(() -> keys(cluster, "b").write(id, write, TIMEOUT) instanceof Outcome.Done);
            var first = done(keys(cluster, "b").write(id, write, TIMEOUT));
            var again = done(keys(cluster, "c").write(id, write, TIMEOUT));
            assertEquals(first.number(), again.number());
            assertTrue(first.already(), "the write was already applied through this node");
            assertInstanceOf(Outcome.Done.class, cluster.node("c").nodes().outcomeOf(id));

            keys(cluster, "c").watch("w/", revision, listener(received));
            awaiting().until(() -> received.equals(List.of("w/1=1", "w/2=2")));
        }
    }

    @Test
    @Tag("R1")
    @Tag("R6")
    void withoutQuorumReadsOnlyLocalCopyAndWritesNothing() {
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_130, "a", "b", "c")) {
            awaiting().until(() -> cluster.node("a").status().voters().size() == 3);
            done(keys(cluster, "a").set("k", KvValue.of("v")));
            awaiting()
                    .until(() -> found(keys(cluster, "c").get("k", Consistency.LOCAL, TIMEOUT))
                            .value()
                            .isPresent());
            cluster.cuts.cut(cluster.node("c").id());
            awaiting().until(() -> !cluster.node("c").status().quorum());

            KeyValue isolated = keys(cluster, "c");
            long begin = System.nanoTime();
            assertInstanceOf(Outcome.NoQuorum.class, isolated.set("k", KvValue.of("w")));
            assertInstanceOf(Reading.NoQuorum.class, isolated.get("k"));
            assertTrue(Duration.ofNanos(System.nanoTime() - begin).compareTo(KeyValue.DEFAULT_TIMEOUT.multipliedBy(2))
                    < 0);
            var found = found(isolated.get("k", Consistency.LOCAL, TIMEOUT));
            assertEquals("v", found.value().orElseThrow().value().text());
            assertEquals(Consistency.LOCAL, found.consistency());
            assertTrue(found.age().orElseThrow().compareTo(Duration.ZERO) > 0, found::toString);
        }
    }

    private static KeyValue keys(TestCluster cluster, String node) {
        return cluster.node(node).keyValue();
    }

    private static Outcome.Done done(Outcome outcome) {
        return assertInstanceOf(Outcome.Done.class, outcome);
    }

    private static KvValue value(KeyValue keys, String key) {
        return found(keys.get(key)).value().orElseThrow().value();
    }

    private static Reading.Found<Optional<KvEntry>> found(Reading<Optional<KvEntry>> reading) {
        assertInstanceOf(Reading.Found.class, reading);
        return (Reading.Found<Optional<KvEntry>>) reading;
    }

    private static long count(List<Outcome> outcomes, Refusal why) {
        return outcomes.stream().filter(outcome -> outcome.isRefused(why)).count();
    }

    private static KvListener listener(List<String> received) {
        return new KvListener() {
            @Override
            public void changed(KvChange change) {
                received.add(change.key() + "=" + change.value().orElseThrow().text());
            }

            @Override
            public void lost(long after, long resumed) {
                received.add("lost " + after);
            }
        };
    }
}
