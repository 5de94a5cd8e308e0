package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.id;
import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.RestoredState;
import io.arewealive.core.consensus.step.CapturedState;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Creates a new cluster from the captured state of another one. */
class RestoredStateTest {

    private static final UUID NEXT = new UUID(9, 9);
    private static final long NOON = 1_800_000_000_000L;

    private final LocalCluster cluster = new LocalCluster(1);

    @Test
    void newClusterKeepsTableAndKeysAndWaitsForTheNodes() {
        startThree();
        assertInstanceOf(Done.class, cluster.client.editAndWait(2, new TableEdit.SetVoter(id(3), false)));
        cluster.client.writeAndWait(1, new KvWrite.Set("kept", KvValue.of("value"), 0));
        CapturedState copy = capture(2);

        ClusterState state = restore(copy);

        assertEquals(NEXT, state.clusterId());
        assertEquals("value", state.kv().find("kept").orElseThrow().value().text());
        assertEquals(3, state.table().view().nodes().size());
        assertTrue(state.table().view().nodes().stream().noneMatch(Node::claimed));
        assertEquals(Votes.REMOVED, state.table().find(id(3)).orElseThrow().votes());
        assertEquals(copy.version() + 3, state.table().version(), "the version continues");
        assertTrue(state.nodeCondition(id(2)).isEmpty(), "no node is online yet");
    }

    @Test
    void captureOnAnyNodeContainsAllAcknowledgedWrites() {
        startThree();

        for (int i = 0; i < 20; i++) {
            cluster.client.writeAndWait(1, new KvWrite.Set("k" + i, KvValue.of("v"), 0));
            CapturedState copy = capture(1 + i % 3);
            assertTrue(
                    ClusterState.restore(copy.state().get()).kv().find("k" + i).isPresent());
        }
    }

    @Test
    void newClusterDropsLeasesAndRaisesFencingTokens() {
        startThree();
        long lease = lease(cluster.client.writeAndWait(1, new KvWrite.Grant(Duration.ofSeconds(30))));
        cluster.client.writeAndWait(1, new KvWrite.Set("owner", KvValue.of("n1"), lease));
        CapturedState copy = capture(1);

        ClusterState state = restore(copy);

        assertFalse(state.kv().find("owner").isPresent());
        assertEquals(0, state.kv().totals().leases());
        long tokens = state.kv().totals().lastLease();
        assertTrue(tokens >= lease + (1L << 40), "above all tokens that the former cluster may have granted since");
        assertTrue(lastLease(copy, NOON + 60_000) >= tokens + (1L << 30), "a later restore issues higher tokens");
    }

    @Test
    void newClusterDropsRowsOfEphemeralNodes() {
        startThree();
        Node ephemeral = new Node(id(4), "n4", "127.0.0.1", 7804, Lifetime.EPHEMERAL, Votes.AUTO, false, true, false);
        cluster.start(ephemeral, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3, 4);

        ClusterState state = restore(capture(1));

        assertTrue(state.table().find(id(4)).isEmpty());
        assertEquals(3, state.table().view().nodes().size());
    }

    @Test
    void captureFailsWithoutQuorum() {
        startThree();
        cluster.kill(2);
        cluster.kill(3);
        cluster.run(Duration.ofSeconds(3));

        assertInstanceOf(Reading.NoQuorum.class, requestCapture(1));
    }

    private void startThree() {
        for (int number = 1; number <= 3; number++) {
            cluster.start(node(number), number == 1);
            cluster.settle(Duration.ofSeconds(5), number);
        }
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
    }

    private CapturedState capture(int number) {
        CapturedState copy = (CapturedState)
                assertInstanceOf(Reading.Found.class, requestCapture(number)).value();
        Bytes encoded = copy.state().get();
        return new CapturedState(
                copy.clusterId(),
                copy.index(),
                copy.term(),
                copy.wallMillis(),
                copy.version(),
                copy.revision(),
                () -> encoded);
    }

    private Object requestCapture(int number) {
        long token = cluster.client.request(
                number, t -> new Input.Capture(t, Duration.ofSeconds(2).toNanos()));
        cluster.runUntil(
                Duration.ofSeconds(5),
                "an answer",
                () -> cluster.host(number).answers.containsKey(token));
        return java.util.Objects.requireNonNull(cluster.host(number).answers.get(token));
    }

    private static ClusterState restore(CapturedState copy) {
        return ClusterState.restore(data(copy, NOON));
    }

    private static long lastLease(CapturedState copy, long wallMillis) {
        return ClusterState.restore(data(copy, wallMillis)).kv().totals().lastLease();
    }

    private static Bytes data(CapturedState copy, long wallMillis) {
        return RestoredState.of(copy.state().get())
                .createCluster(NEXT, id(1), copy.index(), copy.term(), "it", new UUID(1, 1), wallMillis)
                .data();
    }

    private static long lease(Outcome outcome) {
        return assertInstanceOf(Outcome.Done.class, outcome).lease();
    }
}
