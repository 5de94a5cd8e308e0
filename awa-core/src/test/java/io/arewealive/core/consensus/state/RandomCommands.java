package io.arewealive.core.consensus.state;

import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;

/** Generates every kind of log command for a few nodes and keys. The recording of {@link LogReplayTest} depends on the exact sequence. */
final class RandomCommands {

    private final Random random;
    private final ClusterState state;
    private long lease = 1;

    RandomCommands(Random random, ClusterState state) {
        this.random = random;
        this.state = state;
    }

    /** Lets the following commands refer to a lease that exists. */
    void useLease(long granted) {
        lease = granted;
    }

    Command next() {
        return switch (random.nextInt(6)) {
            case 0 -> new Command.Edit(edit());
            case 1 ->
                new Command.FailureDecision(
                        id(),
                        oneOf(NodeState.ONLINE, NodeState.ONLINE, NodeState.OFFLINE, NodeState.LEFT),
                        oneOf("process ended", "unreachable", ""));
            case 2, 3 -> new Command.Write(write());
            default -> other();
        };
    }

    private Command other() {
        return switch (random.nextInt(17)) {
            case 0 -> new Command.Elected(id(), random.nextInt(9));
            case 1 -> new Command.Assign("awa.notify.hold", oneOf("", "1m"));
            case 2 ->
                oneOf(new Command.Recovered(id(), 2), new Command.Restored("a backup", 1_000), new Command.Noop());
            case 3 -> new Command.ConfirmLoss(id());
            case 4 -> new Command.ConfirmStable(id());
            case 5 -> new Command.RecordMonitoring(random.nextInt(60_000));
            case 6 -> new Command.BeginMaintenance(nodeOrCluster(), 120_000, "patching");
            case 7 -> new Command.EndMaintenance(nodeOrCluster());
            case 8 -> new Command.ExpireMaintenance();
            case 9 -> new Command.RecordProgress(id(), random.nextInt(9), random.nextInt(99));
            case 10 -> writeAndPublish();
            case 11 -> new Command.RaiseTokens(lease + 100);
            case 12 -> new Command.ChangeLease(key(), revision(), 10_000);
            case 13 -> new Command.WriteEach(List.of(writeAndPublish(), writeAndPublish()));
            case 14 -> new Command.ExpireLease(lease, random.nextInt(2));
            default -> new Command.SetProtocol(id(), oneOf(2, 19, 19, 19, 19));
        };
    }

    private TableEdit edit() {
        return switch (random.nextInt(7)) {
            case 0 -> new TableEdit.Add(node(false));
            case 1 ->
                new TableEdit.Update(
                        id(), new NodeEdit(Optional.empty(), Optional.empty(), OptionalInt.of(oneOf(7800, 7801))));
            case 2 -> new TableEdit.Delete(id(), random.nextBoolean());
            case 3 -> new TableEdit.SetVoter(id(), random.nextBoolean());
            default -> new TableEdit.Announce(node(true), random.nextBoolean());
        };
    }

    private KvWrite write() {
        return switch (random.nextInt(11)) {
            case 0 -> new KvWrite.SetIf(key(), oneOf(Operator.values()), KvValue.of("2"), value(), 0);
            case 1 -> new KvWrite.CompareAndSet(key(), Optional.of(value()), value(), 0);
            case 2 -> new KvWrite.SetAtRevision(key(), revision(), value(), 0);
            case 3 -> new KvWrite.Unset(key());
            case 4 -> new KvWrite.UnsetAtRevision(key(), revision());
            case 5 -> new KvWrite.Grant(Duration.ofSeconds(5));
            case 6 -> oneOf(new KvWrite.Renew(lease), new KvWrite.Revoke(lease));
            case 7 ->
                new KvWrite.All(List.of(
                        oneOf(new KvWrite.RequireLease(lease), new KvWrite.RequireRevision(key(), revision())),
                        new KvWrite.Set("guarded", value(), 0)));
            default -> new KvWrite.Set(key(), value(), oneOf(0L, lease));
        };
    }

    private Command.WriteAndPublish writeAndPublish() {
        var event =
                new ClusterEventDraft(EventType.SETTING, Severity.INFO, "subject", "message", Map.of("name", "value"));
        return new Command.WriteAndPublish(write(), List.of(event));
    }

    private Node node(boolean isClaimed) {
        int number = 1 + random.nextInt(3);
        return new Node(
                oneOf(id(), newId()),
                "db-" + number,
                "127.0.0." + number,
                7800,
                oneOf(Lifetime.values()),
                Votes.AUTO,
                false,
                isClaimed,
                false);
    }

    private NodeId id() {
        List<Node> nodes = state.table().view().nodes();
        return nodes.isEmpty()
                ? newId()
                : nodes.get(random.nextInt(nodes.size())).id();
    }

    private NodeId newId() {
        return new NodeId(new UUID(1, random.nextLong()));
    }

    private Optional<NodeId> nodeOrCluster() {
        return random.nextBoolean() ? Optional.of(id()) : Optional.empty();
    }

    private String key() {
        return oneOf("a", "b/c");
    }

    private KvValue value() {
        return KvValue.of(oneOf("1", "2", "text"));
    }

    private long revision() {
        return Math.max(1, state.kv().totals().revision());
    }

    @SafeVarargs
    private <T> T oneOf(T... values) {
        return values[random.nextInt(values.length)];
    }
}
