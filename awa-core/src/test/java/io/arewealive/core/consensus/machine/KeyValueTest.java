package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyValueTest {

    private static final Duration SHORT = Duration.ofSeconds(2);

    private final LocalCluster cluster = new LocalCluster(1);

    @BeforeEach
    void startThreeNodes() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(3).snapshot().status().voters().size() == 3);
    }

    @Test
    @Tag("R1")
    void everyNodeReadsWritesOfEveryOtherNode() {
        for (int writer = 1; writer <= 3; writer++) {
            var done =
                    assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(writer, set("k", "by " + writer)));
            for (int reader = 1; reader <= 3; reader++) {
                var found = found(cluster.client.read(reader, "k", SHORT));
                assertEquals("by " + writer, found.value().orElseThrow().value().text());
                assertEquals(done.number(), found.revision());
                assertEquals(Consistency.LINEAR, found.consistency());
            }
        }
    }

    /** Every node stores all keys, so the limit must fit into the heap of each node, not only of the one that accepts the command. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void refusesStoreSizeThatAnotherNodeCannotHold(int node) {
        int small = node % 3 + 1;
        restartWithCapacity(small, 37L << 20);

        var refused = assertInstanceOf(Outcome.Refused.class, assignSize(node, "64MiB"));
        assertEquals(
                "awa.kv.max-bytes: \"64MiB\" is more than the heap of n" + small
                        + " can hold: set it to 37MiB at most, or give n" + small
                        + " more first (-Xmx; for awa server in AWA_JAVA_OPTS)",
                refused.message());
        assertInstanceOf(Outcome.Done.class, assignSize(node, "37MiB"));

        restartWithCapacity(small, 8L << 20);
        cluster.runUntil(
                SHORT,
                "the other node reports the problem",
                () -> cluster.host(node).snapshot().status().problems().stream()
                        .anyMatch(problem -> problem.subject().equals("n" + small)
                                && problem.message()
                                        .equals("its heap holds a key-value store of 8MiB, and"
                                                + " awa.kv.max-bytes is 37MiB")));
    }

    private void restartWithCapacity(int number, long bytes) {
        cluster.kill(number);
        cluster.host(number).storeCapacity = bytes;
        cluster.boot(cluster.host(number));
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        cluster.run(SHORT);
    }

    private Outcome assignSize(int node, String size) {
        return cluster.client.await(
                node,
                cluster.client.request(
                        node,
                        token -> new Input.Submit(
                                token,
                                cluster.client.newCommandId(node),
                                "operator:test",
                                new Command.Assign("awa.kv.max-bytes", size),
                                SHORT.toNanos())));
    }

    @Test
    @Tag("R1")
    void localCopyIsReadableWithoutQuorumButLinearReadFails() {
        int leader = cluster.leader();
        cluster.client.writeAndWait(leader, set("k", "v"));
        cluster.run(Duration.ofSeconds(1)); // until the followers have applied it
        int isolated = 1 + leader % 3;
        for (int other = 1; other <= 3; other++) {
            if (other != isolated) {
                cluster.network.cut(isolated, other);
            }
        }
        cluster.run(Duration.ofSeconds(5));
        var none = assertInstanceOf(Reading.NoQuorum.class, cluster.client.read(isolated, "k", SHORT));
        assertTrue(none.message().contains("1 of 3 voters"), none::message);
        assertInstanceOf(Outcome.NoQuorum.class, cluster.client.writeAndWait(isolated, set("k", "w")));
        var keys = cluster.host(isolated).snapshot().keys();
        assertEquals("v", keys.view().find("k").orElseThrow().value().text());
        assertTrue(keys.freshness().currentAtNanos().isPresent());
    }

    @Test
    @Tag("R12")
    void appliesRetriedCommandOnce() {
        var id = new CommandId(new UUID(7, 7));
        var first = assertInstanceOf(
                Outcome.Done.class, cluster.client.await(1, cluster.client.write(1, id, set("k", "v"), SHORT)));
        cluster.client.writeAndWait(2, set("k", "later"));
        var again = assertInstanceOf(
                Outcome.Done.class, cluster.client.await(3, cluster.client.write(3, id, set("k", "v"), SHORT)));
        assertEquals(first.number(), again.number());
        assertTrue(again.already() && !first.already());
        assertEquals(
                "later",
                found(cluster.client.read(1, "k", SHORT))
                        .value()
                        .orElseThrow()
                        .value()
                        .text());
    }

    @Test
    @Tag("slow")
    @Tag("R8")
    void limitsTotalSizeOfPendingWrites() {
        var large = KvValue.of(new byte[KvValue.MAX_BYTES]);
        cluster.client.writeAndWait(1, new KvWrite.Set("k", KvValue.of("v"), 0));
        int follower = 1 + cluster.leader() % 3;
        List<Long> tokens = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            var write = new KvWrite.Set("large/" + i % 4, large, 0);
            tokens.add(cluster.client.write(follower, new CommandId(new UUID(9, i)), write, SHORT));
        }
        int done = 0;
        for (long token : tokens) {
            Outcome outcome = cluster.client.await(follower, token);
            done += outcome instanceof Outcome.Done ? 1 : 0;
            if (!(outcome instanceof Outcome.Done)) {
                var busy = assertInstanceOf(Outcome.NoLeader.class, outcome);
                assertTrue(busy.message().contains("already pending"), busy::message);
            }
        }
        assertTrue(done >= 16 && done < 40, "done: " + done);
        assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(follower, set("k", "w")));
    }

    @Test
    @Tag("R11")
    void publishesLogPositionSoonAfterKeyWrites() {
        for (int i = 0; i < 5; i++) {
            cluster.client.writeAndWait(1, set("k", "v" + i));
        }
        cluster.run(Duration.ofSeconds(1));
        long before = cluster.host(2).snapshot().log().status().applied();
        for (int i = 0; i < 5; i++) {
            cluster.client.writeAndWait(1, set("k", "w" + i));
        }
        cluster.run(Duration.ofSeconds(1));
        long shown = cluster.host(2).snapshot().log().status().applied();
        assertTrue(shown >= before + 5, () -> "before " + before + ", now " + shown);
    }

    @Test
    void leaseExpiresOnlyWithoutRenewal() {
        long lease = grant(1, Duration.ofSeconds(3));
        cluster.client.writeAndWait(2, new KvWrite.Set("lock", KvValue.of("me"), lease));
        for (int i = 0; i < 5; i++) {
            cluster.run(Duration.ofMillis(2_500));
            assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(3, new KvWrite.Renew(lease)));
        }
        assertTrue(found(cluster.client.read(1, "lock", SHORT)).value().isPresent());
        cluster.run(Duration.ofMillis(2_900));
        assertTrue(found(cluster.client.read(1, "lock", SHORT)).value().isPresent());
        cluster.run(Duration.ofSeconds(1));
        assertFalse(found(cluster.client.read(1, "lock", SHORT)).value().isPresent());
        var refused = assertInstanceOf(Outcome.Refused.class, cluster.client.writeAndWait(1, new KvWrite.Renew(lease)));
        assertEquals(Refusal.LEASE_GONE, refused.reason());
        assertTrue(grant(2, Duration.ofSeconds(3)) > lease);
    }

    /** Otherwise the loss of a host that is both the lease holder and the leader of the log would delay the successor of the holder. */
    @Test
    void leaderChangeDoesNotExtendLease() {
        long lease = grant(1, Duration.ofSeconds(4));
        cluster.client.writeAndWait(1, new KvWrite.Set("lock", KvValue.of("me"), lease));
        cluster.run(Duration.ofMillis(2_500));
        int previous = cluster.leader();
        cluster.kill(previous);
        int other = 1 + previous % 3;
        cluster.runUntil(Duration.ofSeconds(1), "another leader", () -> cluster.leader() != previous);
        assertTrue(found(cluster.client.read(other, "lock", SHORT)).value().isPresent());
        cluster.run(Duration.ofSeconds(2));
        assertFalse(found(cluster.client.read(other, "lock", SHORT)).value().isPresent());
    }

    @Test
    void leaseRestartsAfterLossOfQuorum() {
        long lease = grant(1, Duration.ofSeconds(4));
        cluster.client.writeAndWait(1, new KvWrite.Set("lock", KvValue.of("me"), lease));
        int previous = cluster.leader();
        int other = 1 + previous % 3;
        int third = 1 + other % 3;
        cluster.kill(previous);
        cluster.kill(third);
        cluster.run(Duration.ofSeconds(6));
        cluster.boot(cluster.host(third));
        cluster.runUntil(
                Duration.ofSeconds(10),
                "the third node is up",
                () -> cluster.host(third).published.isPresent());
        assertNotEquals(previous, cluster.leader());
        cluster.run(Duration.ofSeconds(3));
        assertTrue(
                found(cluster.client.read(other, "lock", SHORT)).value().isPresent(), "its holder may have renewed it");
        cluster.run(Duration.ofSeconds(3));
        assertFalse(found(cluster.client.read(other, "lock", SHORT)).value().isPresent());
    }

    private long grant(int node, Duration time) {
        return assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(node, new KvWrite.Grant(time)))
                .lease();
    }

    private static KvWrite set(String key, String value) {
        return new KvWrite.Set(key, KvValue.of(value), 0);
    }

    private static Reading.Found<Optional<KvEntry>> found(Reading<Optional<KvEntry>> reading) {
        assertInstanceOf(Reading.Found.class, reading);
        return (Reading.Found<Optional<KvEntry>>) reading;
    }
}
