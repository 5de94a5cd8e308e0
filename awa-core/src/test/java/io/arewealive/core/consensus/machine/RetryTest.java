package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.RecentCommands;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that is submitted again with the same id is applied at most once, regardless of the number of commands in between. */
class RetryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The replicated state of a cluster, and the index of its last log entry. */
    private static final class Replica {
        private ClusterState state = new ClusterState(LocalCluster.CLUSTER);
        private long index;

        Outcome write(CommandId id, String value) {
            return apply(id, new Command.Write(new KvWrite.Set("k", KvValue.of(value), 0)));
        }

        private Outcome apply(CommandId id, Command command) {
            var envelope = new Envelope(id, 1, "operator:test", command).since(index);
            var entry = new Entry(++index, 1, Entry.Kind.COMMAND, envelope.encode());
            Applied applied = state.apply(entry, Membership.of(Set.of(LocalCluster.id(1))));
            return applied.outcome().orElseThrow();
        }

        void applyOthers(int count) {
            for (int i = 1; i < count; i++) {
                apply(new CommandId(new UUID(5, index)), new Command.Noop());
            }
            if (count > 0) {
                write(new CommandId(new UUID(5, index)), "new");
            }
        }

        String value() {
            return state.kv().find("k").orElseThrow().value().text();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "19999, true", "20000, false", "20001, false", "50000, false"})
    @Tag("slow")
    void retryReturnsOutcomeWhileItIsRemembered(int otherCommands, boolean remembered) {
        for (boolean snapshot : new boolean[] {false, true}) {
            var replica = new Replica();
            replica.applyOthers(3);
            var id = CommandId.madeAt(replica.index);
            assertTrue(replica.write(id, "old").isDone());
            replica.applyOthers(otherCommands);
            if (snapshot) {
                replica.state = ClusterState.restore(replica.state.snapshot());
            }
            for (int attempt = 0; attempt < 3; attempt++) {
                Outcome again = replica.write(id, "old");
                assertEquals(remembered, again instanceof Outcome.Done done && done.already());
                assertEquals(!remembered, again instanceof Outcome.Unknown unknown && unknown.forgotten());
                assertEquals(otherCommands == 0 ? "old" : "new", replica.value());
            }
        }
    }

    /** Ids from another cluster, from before a recovery, or invented, with any log index. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {0, 1, 100, 20_001, 30_000, 50_000, (1L << 48) - 1})
    void appliesCommandWithForeignIdAtMostOnce(long logIndex) {
        var random = new Random(logIndex);
        var replica = new Replica();
        var id = CommandId.madeAt(logIndex);
        int applied = 0;
        while (replica.index < 80_000) {
            Outcome outcome = replica.write(id, "old");
            applied += outcome instanceof Outcome.Done done && !done.already() ? 1 : 0;
            replica.applyOthers(random.nextInt(4) == 0 ? 25_000 : random.nextInt(8_000));
        }
        assertTrue(applied <= 1, "applied " + applied + " times");
    }

    @Test
    @Tag("slow")
    void neverRepeatsCommandOnAnyNodeOrAfterRestart() {
        var cluster = new LocalCluster(7);
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        var id = cluster.client.newCommandId(2);
        assertInstanceOf(Outcome.Done.class, set(cluster, 2, id, "old"));
        assertInstanceOf(Outcome.Done.class, set(cluster, 3, cluster.client.newCommandId(3), "new"));
        assertTrue(
                assertInstanceOf(Outcome.Done.class, set(cluster, 1, id, "old")).already());

        int leader = cluster.leader();
        for (int i = 0; i < RecentCommands.MAX_OUTCOMES; i++) {
            long number = i;
            cluster.client.request(
                    leader,
                    t -> new Input.Submit(
                            t,
                            new CommandId(new UUID(8, number)),
                            "operator:test",
                            new Command.Noop(),
                            TIMEOUT.toNanos()));
        }
        cluster.runUntil(
                Duration.ofSeconds(20),
                "the commands are applied",
                () -> cluster.host(leader).committedIndex > RecentCommands.MAX_OUTCOMES);
        assertInstanceOf(Outcome.Done.class, set(cluster, leader, cluster.client.newCommandId(leader), "newer"));

        for (boolean restarted : new boolean[] {false, true}) {
            if (restarted) {
                restart(cluster);
            }
            for (int node = 1; node <= 3; node++) {
                var outcome = assertInstanceOf(Outcome.Unknown.class, set(cluster, node, id, "old"));
                assertTrue(outcome.forgotten(), outcome::message);
                assertEquals("newer", value(cluster, node));
                var queried = assertInstanceOf(Outcome.Unknown.class, queryOutcome(cluster, node, id));
                assertTrue(queried.message().contains("outcome is no longer known"), queried::message);
            }
        }
        assertInstanceOf(Outcome.Done.class, set(cluster, 1, cluster.client.newCommandId(1), "newest"));
    }

    @Test
    void newNodeKnowsTheEndOfTheLogBeforeItCreatesIds() {
        var cluster = new LocalCluster(8);
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(10), 1);
        for (int i = 0; i < 2_000; i++) {
            long number = i;
            cluster.client.request(
                    1,
                    t -> new Input.Submit(
                            t, new CommandId(new UUID(8, number)), "test", new Command.Noop(), TIMEOUT.toNanos()));
        }
        cluster.run(Duration.ofSeconds(1));
        cluster.start(2, false);
        cluster.runUntil(
                Duration.ofSeconds(10), "the committed index is known", () -> cluster.host(2).committedIndex > 0);
        assertTrue(cluster.host(2).committedIndex > 2_000, "reported " + cluster.host(2).committedIndex);
    }

    @Test
    void retryOfPossiblyLoggedCommandEndsUnknown() {
        var cluster = new LocalCluster(9);
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
        int leader = cluster.leader();
        for (int other = 1; other <= 3; other++) {
            if (other != leader) {
                cluster.network.cut(leader, other);
            }
        }
        var id = cluster.client.newCommandId(leader);
        for (int attempt = 0; attempt < 3; attempt++) {
            var outcome = assertInstanceOf(Outcome.Unknown.class, set(cluster, leader, id, "v"));
            assertFalse(outcome.forgotten());
        }
        assertInstanceOf(Outcome.NoQuorum.class, set(cluster, leader, cluster.client.newCommandId(leader), "w"));
        cluster.network.heal();
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        assertInstanceOf(Outcome.Done.class, set(cluster, leader, id, "v"));
    }

    /** As in a scale-out: the member that is asked has not caught up, so its command counts as forgotten. A refused server would exit. */
    @Test
    @Tag("slow")
    void memberThatLagsFarBehindRefusesNoNewNode() {
        var cluster = new LocalCluster(1);
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.settle(Duration.ofSeconds(10), 1, 2);
        cluster.stop(2);
        long index = cluster.host(1).committedIndex;
        for (int batch = 0; batch < 21; batch++) {
            for (int i = 0; i < 1_000; i++) {
                cluster.client.write(1, cluster.client.newCommandId(1), new KvWrite.Unset("k"), TIMEOUT);
            }
            cluster.run(TIMEOUT);
        }
        assertTrue(cluster.host(1).committedIndex > index + RecentCommands.MAX_OUTCOMES);
        List<Message.JoinResult> replies = new ArrayList<>();
        cluster.afterStep = (host, effects) -> effects.forEach(effect -> {
            if (effect instanceof Effect.Send send
                    && send.message().withoutEpoch() instanceof Message.JoinReply reply) {
                replies.add(reply.result());
            }
        });

        cluster.boot(cluster.host(2));
        cluster.post(
                LocalCluster.id(2),
                new Input.Received(
                        LocalCluster.id(3), new UUID(0, 0), 1, 0, new Message.Join(LocalCluster.node(3), false)));
        cluster.run(TIMEOUT);

        assertEquals(List.of(Message.JoinResult.LATER), replies);
    }

    private static void restart(LocalCluster cluster) {
        for (int node = 1; node <= 3; node++) {
            cluster.kill(node);
        }
        for (int node = 1; node <= 3; node++) {
            cluster.boot(cluster.host(node));
        }
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
    }

    private static Outcome set(LocalCluster cluster, int node, CommandId id, String value) {
        return cluster.client.await(
                node, cluster.client.write(node, id, new KvWrite.Set("k", KvValue.of(value), 0), TIMEOUT));
    }

    private static String value(LocalCluster cluster, int node) {
        return cluster.host(node)
                .snapshot()
                .keys()
                .view()
                .find("k")
                .orElseThrow()
                .value()
                .text();
    }

    private static Outcome queryOutcome(LocalCluster cluster, int node, CommandId id) {
        long token = cluster.client.request(node, t -> new Input.QueryOutcome(t, id));
        cluster.runUntil(
                Duration.ofSeconds(1),
                "its outcome",
                () -> cluster.host(node).answers.containsKey(token));
        return (Outcome) cluster.host(node).answers.get(token);
    }
}
