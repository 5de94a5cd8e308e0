package io.arewealive.snmp;

import io.arewealive.Awa;
import io.arewealive.command.CommandId;
import io.arewealive.config.Setting;
import io.arewealive.config.Settings;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.face.FaceContext;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.node.Votes;
import io.arewealive.testkit.Examples;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Role;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A fake node in memory, with the parts that the SNMP module uses. */
final class FakeAwa implements FaceContext {

    static final Instant NOON = Instant.parse("2026-01-02T12:00:00.3Z");

    final Map<String, String> settings = new HashMap<>();
    final Map<Class<?>, Object> resources = new HashMap<>();
    final List<Problem> reportedProblems = new CopyOnWriteArrayList<>();
    final List<AwaListener> listeners = new CopyOnWriteArrayList<>();
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<NodeChange> changes = new CopyOnWriteArrayList<>();
    volatile ClusterStatus status;
    Optional<Path> directory = Optional.empty();

    private final String name;
    private final Awa awa;

    FakeAwa(String cluster, String name, List<NodeStatus> nodes) {
        this.name = name;
        this.status = status(cluster, nodes, true);
        this.awa = fake(
                Awa.class,
                Map.of(
                        "status", () -> status,
                        "id", () -> status.viewerId(),
                        "settings", () -> settings(),
                        "nodes", () -> table(),
                        "events", () -> events()));
        settings.put("awa.snmp.enabled", "true");
    }

    static FakeAwa threeNodes() {
        return new FakeAwa(
                "demo",
                "web-1",
                List.of(
                        node("web-1", NodeState.ONLINE, Role.LEADER),
                        node("web-2", NodeState.OFFLINE, Role.VOTER),
                        node("web-3", NodeState.UNKNOWN, Role.NONE)));
    }

    /** Adds a user with the weaker of the two suites. */
    FakeAwa withUser(String user, String auth, String priv) {
        settings.put("awa.snmp.users." + user + ".auth-password", auth);
        settings.put("awa.snmp.users." + user + ".priv-password", priv);
        return this;
    }

    FakeAwa with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    void updateStatus(List<NodeStatus> nodes, boolean quorum) {
        status = status(status.cluster(), nodes, quorum);
    }

    void addChange(String node) {
        changes.add(new NodeChange(
                changes.size() + 1L,
                NodeChange.Action.CREATE,
                status.viewerId(),
                Optional.of(
                        new Node(status.viewerId(), node, "h", 1, Lifetime.PERMANENT, Votes.AUTO, false, true, false)),
                CommandId.madeAt(1),
                NOON,
                "operator (alice)",
                1,
                ChangeHash.EMPTY,
                ChangeHash.EMPTY));
    }

    Event emit(EventStream stream, EventType type, Severity severity, String subject, Map<String, String> details) {
        var event =
                new Event(stream, events.size() + 1L, Instant.now(), type, severity, subject, subject + "!", details);
        events.add(event);
        listeners.forEach(listener -> listener.onEvent(event));
        return event;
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
                List.of(new Problem(Severity.CRITICAL, "web-2", "offline: process ended", "start it")));
        return Examples.addTo(plain).with(Section.LEADERSHIPS, List.of(Examples.master(name)));
    }

    private Settings settings() {
        List<Setting> all = new ArrayList<>();
        settings.forEach((key, value) -> all.add(new Setting(key, "******", "awa.properties", false, "")));
        return fake(Settings.class, Map.of("effective", () -> all));
    }

    private NodeTable table() {
        return (NodeTable) Proxy.newProxyInstance(
                FakeAwa.class.getClassLoader(),
                new Class<?>[] {NodeTable.class},
                (proxy, method, args) -> switch (method.getName()) {
                    case "version" -> (long) changes.size();
                    case "changesSince" ->
                        new ChangesSince.Changes(changes.size(), changes.subList((int) (long) args[0], (int)
                                Math.min(changes.size(), (long) args[0] + (int) args[1])));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private Events events() {
        return new Events() {
            @Override
            public long last(EventStream stream) {
                return events.size();
            }

            @Override
            public List<Event> since(EventStream stream, long number, int limit) {
                return events.stream()
                        .filter(event -> event.number() > number)
                        .limit(limit)
                        .toList();
            }
        };
    }

    private <T> T fake(Class<T> type, Map<String, java.util.function.Supplier<Object>> results) {
        return type.cast(Proxy.newProxyInstance(
                FakeAwa.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
                    if (method.getName().equals("addListener")) {
                        listeners.add((AwaListener) args[0]);
                        return null;
                    }
                    if (method.getName().equals("removeListener")) {
                        listeners.remove((AwaListener) args[0]);
                        return null;
                    }
                    var result = results.get(method.getName());
                    if (result == null) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    return result.get();
                }));
    }

    @Override
    public Awa awa() {
        return awa;
    }

    @Override
    public Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key));
    }

    @Override
    public <T> Optional<T> resource(Class<T> type) {
        return Optional.ofNullable(type.cast(resources.get(type)));
    }

    @Override
    public Thread thread(String thread, Runnable work) {
        return new Thread(work, thread);
    }

    @Override
    public Optional<Path> directory() {
        return directory;
    }

    @Override
    public void tell(List<Problem> problems) {
        reportedProblems.addAll(problems);
    }
}
