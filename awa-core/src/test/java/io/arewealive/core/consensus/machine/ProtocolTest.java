package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.PlantedCommand;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Platform;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of different versions in one cluster. */
class ProtocolTest {

    private static final NodeId NODE = new NodeId(new UUID(0, 1));

    private long index;

    @Test
    void refusesCommandThatAnOlderNodeDoesNotSupport() {
        LocalCluster cluster = startThree(3);

        for (int node = 1; node <= 3; node++) {
            Outcome outcome = cluster.client.await(
                    node,
                    cluster.client.request(
                            node,
                            token -> new Input.Submit(
                                    token,
                                    CommandId.madeAt(0),
                                    "operator",
                                    new PlantedCommand(),
                                    Duration.ofSeconds(5).toNanos())));

            var refused = assertInstanceOf(Outcome.Refused.class, outcome);
            assertTrue(refused.message().startsWith("n1 runs an older version of AWA"), refused::message);
        }
    }

    @Test
    void statusShowsTheRecordedVersionOfANodeThatWasNeverHeard() {
        LocalCluster cluster = startThree(1);
        cluster.kill(3);
        cluster.host(3).protocol = Protocol.VERSION - 1;
        cluster.boot(cluster.host(3));
        cluster.run(Duration.ofSeconds(5));
        cluster.kill(3);

        cluster.start(4, false);
        cluster.run(Duration.ofSeconds(10));

        assertEquals(
                List.of("n3"),
                cluster.host(4).snapshot().status().nodes().stream()
                        .filter(node -> node.protocol().orElse(Protocol.VERSION) < Protocol.VERSION)
                        .map(NodeStatus::name)
                        .toList());
    }

    @Test
    void refusesPeerWithUnsupportedVersionUntilItIsUpgraded() {
        LocalCluster cluster = startThree(1);
        cluster.kill(3);
        cluster.host(3).protocol = Protocol.OLDEST_SUPPORTED - 1;
        cluster.boot(cluster.host(3));
        cluster.run(Duration.ofSeconds(20));

        ClusterStatus status = cluster.host(1).snapshot().status();
        assertEquals(List.of("n1", "n2"), online(status));
        assertFalse(online(cluster.host(3).snapshot().status()).contains("n1"), "n3 must not count on the others");
        Problem refusal = status.problems().stream()
                .filter(each -> each.code() == ProblemCode.MESSAGES_REFUSED)
                .findFirst()
                .orElseThrow();
        assertTrue(
                refusal.message()
                        .startsWith("refused messages from n3: unsupported version of AWA: it uses protocol 20, but"
                                + " this node requires protocol 21 or later"),
                refusal::message);

        cluster.kill(3);
        cluster.host(3).protocol = Protocol.OLDEST_SUPPORTED;
        cluster.boot(cluster.host(3));
        cluster.run(Duration.ofSeconds(20));

        assertEquals(
                List.of("n1", "n2", "n3"), online(cluster.host(1).snapshot().status()));
    }

    private static List<String> online(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .map(NodeStatus::name)
                .sorted()
                .toList();
    }

    @Test
    void storesProtocolVersionWithTheRow() {
        var state = new ClusterState(LocalCluster.CLUSTER);
        byte[] before = state.snapshot().array();
        apply(state, new Command.SetProtocol(NODE, 2));
        assertEquals(Protocol.FIRST, state.protocol(NODE), "it has no row");

        apply(
                state,
                new Command.Edit(new TableEdit.Add(
                        new Node(NODE, "n1", "h", 1, Lifetime.PERMANENT, Votes.AUTO, false, false, false))));
        int plain = state.snapshot().length();
        apply(state, new Command.SetProtocol(NODE, 2));
        assertEquals(2, ClusterState.restore(state.snapshot()).protocol(NODE));

        apply(state, new Command.SetProtocol(NODE, Protocol.FIRST));
        assertEquals(Protocol.FIRST, ClusterState.restore(state.snapshot()).protocol(NODE));
        assertTrue(before.length < plain);
    }

    @Test
    void rejectsSnapshotWithUnknownPart() {
        var newer = new WireWriter();
        newer.raw(new ClusterState(LocalCluster.CLUSTER).snapshot().array()).u8(250);

        Bytes snapshot = newer.toBytes();

        assertThrows(WireException.class, () -> ClusterState.restore(snapshot));
    }

    @Test
    void ignoresUnknownAdditionsToPingReply() {
        var facts = new NodeFacts(
                3,
                new ChangeHash(1, 2),
                7,
                8,
                1,
                Role.VOTER,
                true,
                DiskState.WORKS,
                5,
                6,
                "0.1.0",
                1,
                1_000,
                37,
                new TieBreakerPlace(4711),
                new Platform(
                        Optional.of("17.0.9"),
                        OptionalLong.of(7),
                        Optional.of(QuorumSetting.MIXED),
                        Optional.of("east")),
                WriteProgress.STALLED,
                true,
                QuorumNeed.APPLICATION,
                7);
        var plain = new Message.PingReply(7, facts, Optional.of(new IncarnationHistory(List.of(1L, 2L))));
        var newer = new WireWriter().raw(MessageCodec.encode(plain).array()).text("something new");

        assertEquals(plain, MessageCodec.decode(newer.toBytes()));
    }

    /** Earlier versions count the restarts then, and all nodes must reach the same state. */
    @ParameterizedTest
    @CsvSource({"10, true", "11, false"})
    void nodeThatWasNeverHeardDoesNotMakeRestartsCountAsFlapping(int version, boolean flaps) {
        var state = new ClusterState(LocalCluster.CLUSTER);
        NodeId restarted = LocalCluster.id(1);
        IntStream.of(1, 2)
                .forEach(number -> apply(state, new Command.Edit(new TableEdit.Announce(LocalCluster.node(number)))));
        apply(state, new Command.SetProtocol(restarted, version));
        apply(state, new Command.FailureDecision(LocalCluster.id(2), NodeState.OFFLINE, "not heard by the leader"));

        for (int i = 0; i < 12; i++) {
            apply(state, new Command.FailureDecision(restarted, i % 2 == 0 ? NodeState.ONLINE : NodeState.LEFT, ""));
        }

        assertEquals(flaps, state.failureDecisions().alarms().isFlapping(restarted));
    }

    @ParameterizedTest
    @CsvSource({"16, false", "17, true"})
    void onlyAWindowThatBeganAfterTheUpgradeIsIndependent(int version, boolean isIndependent) {
        var state = new ClusterState(LocalCluster.CLUSTER);
        NodeId node = LocalCluster.id(1);
        apply(state, new Command.Edit(new TableEdit.Announce(LocalCluster.node(1))));
        apply(state, new Command.SetProtocol(node, version));
        apply(state, new Command.BeginMaintenance(Optional.of(node), 60_000, ""));
        apply(state, new Command.SetProtocol(node, Protocol.VERSION));
        apply(state, new Command.BeginMaintenance(Optional.empty(), 600_000, ""));

        ClusterState restored = ClusterState.restore(state.snapshot());
        var windows = restored.failureDecisions().maintenances();
        assertEquals(
                !isIndependent,
                windows.of(node, state.timeMillis()).orElseThrow().wholeCluster());
        apply(restored, new Command.EndMaintenance(Optional.of(node)));
        assertTrue(windows.of(node, state.timeMillis()).orElseThrow().wholeCluster());
    }

    @ParameterizedTest
    @CsvSource({"16, unreachable, true", "17, unreachable, false", "17, process ended, true"})
    void burstOfStallsIsNoFlapping(int version, String reason, boolean flaps) {
        var state = new ClusterState(LocalCluster.CLUSTER);
        NodeId node = LocalCluster.id(1);
        apply(state, new Command.Edit(new TableEdit.Announce(LocalCluster.node(1))));
        apply(state, new Command.SetProtocol(node, version));

        for (int i = 0; i < 6; i++) {
            apply(state, new Command.FailureDecision(node, NodeState.ONLINE, ""));
            apply(state, new Command.FailureDecision(node, NodeState.OFFLINE, reason));
        }

        assertEquals(flaps, state.failureDecisions().alarms().isFlapping(node));
    }

    private static LocalCluster startThree(long seed) {
        var cluster = new LocalCluster(seed);
        for (int i = 1; i <= 3; i++) {
            cluster.start(i, i == 1);
        }
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        return cluster;
    }

    private void apply(ClusterState state, Command command) {
        var envelope = new Envelope(CommandId.madeAt(index), 1_000, "operator", command);
        state.apply(new Entry(++index, 1, Entry.Kind.COMMAND, envelope.encode()), Membership.of(Set.of(NODE)));
    }
}
