package io.arewealive.snmp;

import io.arewealive.config.Setting;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.part.Registration;
import io.arewealive.spi.EventReceiver;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import io.arewealive.testkit.fake.Restricted;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/** A {@link FakeAwa} with SNMP settings and a status that fills each table of the MIB. */
final class ExampleNode extends FakeContext {

    static final Instant NOON = Instant.parse("2026-01-02T12:00:00.3Z");

    private final FakeAwa awa;
    private final String name;

    ExampleNode(String cluster, String name, List<NodeStatus> nodes) {
        this(new FakeAwa(cluster, name), name, nodes);
    }

    private ExampleNode(FakeAwa awa, String name, List<NodeStatus> nodes) {
        super(Restricted.to(
                awa,
                "status",
                "id",
                "settings",
                "effective",
                "nodes",
                "version",
                "changesSince",
                "events",
                "last",
                "since",
                "addListener",
                "removeListener"));
        this.awa = awa;
        this.name = name;
        updateStatus(nodes, true);
        awa.setEffectiveSettings(() -> settings.keySet().stream()
                .map(key -> new Setting(key, "******", "awa.properties", false, ""))
                .toList());
        settings.put("awa.snmp.enabled", "true");
    }

    static ExampleNode threeNodes() {
        return new ExampleNode(
                "demo",
                "web-1",
                List.of(
                        node("web-1", NodeState.ONLINE, Role.LEADER),
                        node("web-2", NodeState.OFFLINE, Role.VOTER),
                        node("web-3", NodeState.UNKNOWN, Role.NONE)));
    }

    /** Returns the only node of a cluster. Its node id, and therefore its engine ID, depends on the name. */
    static ExampleNode alone(String name) {
        return new ExampleNode("demo", name, List.of(node(name, NodeState.ONLINE, Role.LEADER)));
    }

    /** Adds a user with the weaker of the two suites. */
    ExampleNode withUser(String user, String auth, String priv) {
        settings.put("awa.snmp.users." + user + ".auth-password", auth);
        settings.put("awa.snmp.users." + user + ".priv-password", priv);
        return this;
    }

    ExampleNode with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /** Replaces the delivery of a node: passes on the events of both streams, and repeats what has failed. */
    @Override
    public Registration deliverTo(String receiverName, EventReceiver receiver) {
        var isOpen = new AtomicBoolean(true);
        AwaListener listener = event -> {
            if (receiver.accepts(event)) {
                send(receiver, event, isOpen);
            }
        };
        awa.addListener(listener);
        return () -> {
            isOpen.set(false);
            awa.removeListener(listener);
        };
    }

    private static void send(EventReceiver receiver, Event event, AtomicBoolean isOpen) {
        receiver.send(List.of(event), failure -> {
            if (failure.isPresent() && isOpen.get()) {
                send(receiver, event, isOpen);
            }
        });
    }

    ClusterStatus status() {
        return awa.status();
    }

    void updateStatus(List<NodeStatus> nodes, boolean quorum) {
        ClusterStatus next = status(status().cluster(), nodes, quorum);
        awa.showStatus(() -> next);
    }

    <T> void set(Section<T> section, List<T> rows) {
        ClusterStatus next = status().with(section, rows);
        awa.showStatus(() -> next);
    }

    void report(Problem... problems) {
        ClusterStatus next = status(status().cluster(), status().nodes(), status().quorum())
                .with(status().sections())
                .with(status().nodes(), List.of(problems));
        awa.showStatus(() -> next);
    }

    /** Adds a change to the node table, which begins with one. */
    void addChange(String node) {
        awa.nodes().put(new Node(NodeId.random(), node, "h", 1, Lifetime.PERMANENT, Votes.AUTO, false, true, false));
    }

    Event emit(EventStream stream, EventType type, Severity severity, String subject, Map<String, String> details) {
        long number = stream == EventStream.LOCAL ? 0 : awa.events().last(stream) + 1;
        return awa.emit(new Event(stream, number, Instant.now(), type, severity, subject, subject + "!", details));
    }

    static NodeStatus node(String name, NodeState state, Role role) {
        var unknown = NodeStatus.unknown(
                new NodeId(UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8))),
                name,
                "10.0.0." + name.length(),
                7800,
                Lifetime.PERMANENT,
                NOON.minusSeconds(60),
                state == NodeState.OFFLINE ? "process ended" : "");
        return state == NodeState.UNKNOWN
                ? unknown
                : NodeStatus.COLUMNS.with(
                        unknown,
                        Map.of(
                                "status",
                                state.word(),
                                "role",
                                role.word(),
                                "version",
                                12_345_678_901L,
                                "lag",
                                3L,
                                "latencyMillis",
                                0.4217,
                                "lastSeen",
                                NOON,
                                "uptimeSeconds",
                                77L,
                                "software",
                                "0.1.0"));
    }

    private ClusterStatus status(String cluster, List<NodeStatus> nodes, boolean quorum) {
        var plain = new ClusterStatus(
                cluster,
                Instant.now(),
                name,
                new NodeId(UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8))),
                12_345_678_901L,
                ChangeHash.EMPTY,
                true,
                quorum,
                quorum ? Optional.of(name) : Optional.empty(),
                3,
                1,
                List.of(name),
                "loopback",
                nodes,
                List.of(new Problem(
                        ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "web-2", "offline: process ended", "start it")),
                Sections.EMPTY);
        return Examples.addTo(plain).with(Section.LEADERSHIPS, List.of(Examples.master(name)));
    }
}
