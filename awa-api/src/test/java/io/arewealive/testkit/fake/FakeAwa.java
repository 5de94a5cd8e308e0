package io.arewealive.testkit.fake;

import io.arewealive.Awa;
import io.arewealive.Cluster;
import io.arewealive.ask.Requests;
import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckTerms;
import io.arewealive.check.Checks;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.config.Setting;
import io.arewealive.config.Settings;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.failover.Jobs;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.LockStatus;
import io.arewealive.failover.Packages;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.maintenance.Maintenance;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.part.Registration;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerListener;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A fake node in memory. Its table is a {@link FakeTable}, and it delivers events on the thread that emits them. */
public final class FakeAwa implements Awa {

    public static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private final NodeId id = NodeId.random();
    private final String cluster;
    private final FakeTable table = new FakeTable(this);
    private final Map<AwaListener, Set<EventStream>> listeners = new ConcurrentHashMap<>();
    private final Map<EventStream, List<Event>> events = new EnumMap<>(EventStream.class);
    private final FakeFailover failover = new FakeFailover();
    private final FakeExec exec = new FakeExec();
    private final Map<String, String> clusterSettings = new ConcurrentHashMap<>();
    private final FakeMaintenance maintenance = new FakeMaintenance(this::author, this::publish);
    private final FakeKeyValue keyValue = new FakeKeyValue(this::author);
    private final FakeLog log = new FakeLog();
    private volatile String name;
    private volatile Optional<LocalState> localState = Optional.empty();
    private volatile Supplier<List<Setting>> effective = this::exampleSettings;
    private volatile String author = "operator";
    private volatile UnaryOperator<ClusterStatus> view = UnaryOperator.identity();
    private volatile ClusterStatus published;
    private volatile Supplier<ClusterStatus> status = () -> published;
    private volatile Runnable onRefreshStatus = () -> {};

    public FakeAwa(String cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        for (var stream : EventStream.values()) {
            events.put(stream, new CopyOnWriteArrayList<>());
        }
        table.put(new Node(id, name, "127.0.0.1", 7800, Lifetime.PERMANENT, Votes.AUTO, false, true, false));
        publish();
    }

    /** Returns a cluster of three nodes: one online, one suspect and one unknown. */
    public static FakeAwa threeNodes() {
        var awa = new FakeAwa("demo", "web-1");
        awa.nodes().add("web-2", "127.0.0.1", 7801);
        awa.nodes().add("web-3", "127.0.0.1", 7802);
        awa.updateStatus(status -> Examples.addTo(withNodes(
                        status,
                        status.nodes().stream()
                                .map(node -> node.name().equals("web-2")
                                        ? withState(node, NodeState.SUSPECT, "silent for 3.1 s")
                                        : node)
                                .toList()))
                .with(
                        Section.LEADERSHIPS,
                        List.of(
                                Examples.master("web-1"),
                                new LeadershipStatus(
                                        "report",
                                        Optional.empty(),
                                        OptionalLong.empty(),
                                        Optional.empty(),
                                        List.of("web-3"),
                                        List.of(),
                                        Optional.empty(),
                                        Optional.empty()))));
        awa.exec().run("reload");
        return awa;
    }

    /** Changes every status from now on with this function. */
    public void updateStatus(UnaryOperator<ClusterStatus> newView) {
        view = newView;
        publish();
    }

    /** Shows this status from now on, whatever the table contains. */
    public void showStatus(Supplier<ClusterStatus> source) {
        status = source;
    }

    public void rename(String newName) {
        name = newName;
        publish();
    }

    public void onRefreshStatus(Runnable action) {
        onRefreshStatus = action;
    }

    public int listenerCount() {
        return listeners.size();
    }

    public Event emit(EventStream stream, EventType type, String subject, String message) {
        long number = events().last(stream) + 1;
        return emit(new Event(
                stream,
                number,
                NOON.plusSeconds(number - 1),
                type,
                Severity.INFO,
                subject,
                message,
                Map.of("from", "online", "to", "offline")));
    }

    public Event emit(Event event) {
        events.get(event.stream()).add(event);
        listeners.forEach((listener, streams) -> {
            if (streams.contains(event.stream())) {
                listener.onEvent(event);
            }
        });
        return event;
    }

    public void setLocalState(LocalState next) {
        localState = Optional.of(next);
    }

    public void setEffectiveSettings(Supplier<List<Setting>> settings) {
        effective = settings;
    }

    @Override
    public HealthReporter healthCheck(String check, HealthOptions options, HealthCheck call) {
        throw new UnsupportedOperationException("set the health and the tags in the status instead");
    }

    @Override
    public HealthReporter healthReporter(String check, HealthOptions options) {
        throw new UnsupportedOperationException("set the health and the tags in the status instead");
    }

    @Override
    public void setTag(String tag, String value) {
        throw new UnsupportedOperationException("set the health and the tags in the status instead");
    }

    @Override
    public void removeTag(String tag) {
        throw new UnsupportedOperationException("set the health and the tags in the status instead");
    }

    @Override
    public Registration addPeerListener(PeerListener listener) {
        throw new UnsupportedOperationException("set the health and the tags in the status instead");
    }

    @Override
    public LocalState localState() {
        return localState.orElseGet(() -> new LocalState(
                status().synced() ? LocalState.Phase.RUNNING : LocalState.Phase.JOINING,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty()));
    }

    @Override
    public Requests requests() {
        throw new UnsupportedOperationException("management asks no other nodes");
    }

    @Override
    public FakeFailover failover() {
        return failover;
    }

    @Override
    public Checks checks() {
        return new Checks() {
            @Override
            public CheckRun begin(String checks, CheckTerms terms) {
                return new CheckRun("run-1", List.of("web-1"), List.of());
            }

            @Override
            public CheckRun follow(String id, int known, Duration wait) {
                return new CheckRun(
                        id, List.of(), List.of(CheckResult.of("web-1", "hosts", CheckState.FAILED, "no such file")));
            }

            @Override
            public long refused() {
                return 2;
            }
        };
    }

    @Override
    public String command(String json) {
        return "{\"given\":" + json + "}";
    }

    @Override
    public Monitoring monitoring() {
        throw new UnsupportedOperationException("management monitors no services");
    }

    @Override
    public boolean awaitsFirstJoin() {
        return false;
    }

    @Override
    public List<LockStatus> locks(Duration timeout) {
        throw new UnsupportedOperationException("the fake holds no locks");
    }

    @Override
    public String renewKeys() {
        throw new UnsupportedOperationException("the fake has no keys");
    }

    @Override
    public Packages packages() {
        throw new UnsupportedOperationException("this cluster does not support operations on packages");
    }

    @Override
    public Jobs jobs() {
        throw new UnsupportedOperationException("this cluster does not support operations on jobs");
    }

    @Override
    public Optional<String> refusal() {
        return Optional.empty();
    }

    @Override
    public NodeId id() {
        return status().viewerId();
    }

    @Override
    public ClusterStatus status() {
        return status.get();
    }

    @Override
    public ClusterStatus refreshStatus(Duration timeout) {
        onRefreshStatus.run();
        return status.get();
    }

    @Override
    public FakeTable nodes() {
        return table;
    }

    @Override
    public FakeKeyValue keyValue() {
        return keyValue;
    }

    @Override
    public FakeLog log() {
        return log;
    }

    @Override
    public Events events() {
        return new Events() {
            @Override
            public long last(EventStream stream) {
                return events.get(stream).size();
            }

            @Override
            public List<Event> since(EventStream stream, long number, int limit) {
                return events.get(stream).stream()
                        .filter(event -> event.number() > number)
                        .limit(limit)
                        .toList();
            }
        };
    }

    @Override
    public Maintenance maintenance() {
        return maintenance;
    }

    @Override
    public FakeExec exec() {
        return exec;
    }

    @Override
    public Settings settings() {
        return new Settings() {
            @Override
            public CommandId newCommandId() {
                return CommandId.madeAt(1);
            }

            @Override
            public List<Setting> effective() {
                return effective.get();
            }

            @Override
            public Outcome set(CommandId commandId, String key, String value, Duration timeout) {
                if (!key.equals("awa.lease")) {
                    return new Outcome.Refused(commandId, Refusal.INVALID, key + " is no cluster-wide setting");
                }
                clusterSettings.put(key, value);
                return new Outcome.Done(commandId, table.version(), false, 2);
            }
        };
    }

    /** All writes have the author that was set last. */
    @Override
    public Cluster by(String newAuthor) {
        author = newAuthor;
        return this;
    }

    String author() {
        return author;
    }

    @Override
    public void addListener(AwaListener listener, Set<EventStream> streams) {
        listeners.put(listener, streams);
    }

    @Override
    public void removeListener(AwaListener listener) {
        listeners.remove(listener);
    }

    @Override
    public boolean awaitJoined(Duration timeout) {
        return true;
    }

    @Override
    public void close() {}

    /** Updates the status from the table, as a real node does. */
    void publish() {
        var nodes = table.list().stream().map(this::statusOf).toList();
        var plain = new ClusterStatus(
                cluster,
                NOON,
                name,
                id,
                table.version(),
                table.version() == 0 ? ChangeHash.EMPTY : table.hash(),
                true,
                true,
                Optional.of(name),
                3,
                1,
                List.of(name),
                "loopback",
                nodes,
                List.of(new Problem(
                        ProblemCode.NODE_SUSPECT,
                        Severity.WARNING,
                        "web-2",
                        "silent for 3.1 s",
                        "look whether its process is paused")),
                Sections.EMPTY);
        published = view.apply(plain);
    }

    void tableChanged(String node) {
        publish();
        emit(EventStream.CLUSTER, EventType.TABLE_CHANGE, node, "the row of " + node + " changed");
    }

    public static ClusterStatus withNodes(ClusterStatus status, List<NodeStatus> nodes) {
        return status.with(nodes, status.problems());
    }

    static NodeStatus withState(NodeStatus node, NodeState state, String reason) {
        return NodeStatus.COLUMNS.with(
                node,
                Map.of(
                        "status",
                        state.word(),
                        "role",
                        "voter",
                        "version",
                        2L,
                        "lag",
                        1L,
                        "latencyMillis",
                        0.42,
                        "clockOffsetMillis",
                        -1.5,
                        "lastSeen",
                        NOON.minusSeconds(3),
                        "uptimeSeconds",
                        77L,
                        "software",
                        "0.1.0",
                        "reason",
                        reason));
    }

    private NodeStatus statusOf(Node row) {
        var unknown = NodeStatus.unknown(
                row.id(), row.name(), row.host(), row.port(), row.lifetime(), NOON.minusSeconds(60), "");
        Map<String, Object> known = new HashMap<>();
        if (row.id().equals(id)) {
            known.putAll(Map.of("status", "online", "role", "leader", "version", table.version(), "lag", 0L));
        }
        Optional.ofNullable(maintenance.windows.get(row.id()))
                .or(() -> Optional.ofNullable(maintenance.windows.get(FakeMaintenance.ALL)))
                .ifPresent(window -> known.putAll(Map.of(
                        "maintenance.wholeCluster", window.wholeCluster(),
                        "maintenance.since", window.since(),
                        "maintenance.until", window.until(),
                        "maintenance.author", window.author(),
                        "maintenance.reason", window.reason())));
        return NodeStatus.COLUMNS.with(unknown, known);
    }

    private List<Setting> exampleSettings() {
        String lease = clusterSettings.getOrDefault("awa.lease", "3s");
        return List.of(
                new Setting("awa.cluster", cluster, "builder", false, "The cluster's name."),
                new Setting("awa.lease", lease, "cluster", true, "How long a lease lasts."),
                new Setting("awa.security.keystore-password", "******", "file", false, "Opens the keys."));
    }
}
