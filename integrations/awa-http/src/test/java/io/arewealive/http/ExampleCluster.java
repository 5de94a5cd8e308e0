package io.arewealive.http;

import io.arewealive.Awa;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.health.HealthState;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.Restricted;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Gives a {@link FakeAwa} the status of a cluster of any size as db-1 observes it, with a clock that the test moves. */
public final class ExampleCluster {

    public static final Instant START = Instant.parse("2026-08-20T08:00:00Z");

    private final Map<String, NodeStatus> nodes = new LinkedHashMap<>();
    private final FakeAwa awa = new FakeAwa("orders", "db-1");
    private final List<Problem> problems = new ArrayList<>();
    private Instant now = START;
    private Sections sections = Sections.EMPTY;
    private boolean quorum = true;

    /** Creates the nodes db-1, db-2, … at {@link #START}. */
    public ExampleCluster(int size) {
        for (int number = 1; number <= size; number++) {
            String name = "db-" + number;
            String role = number == 1 ? "leader" : number <= 3 ? "voter" : "observer";
            nodes.put(name, Statuses.node(name, NodeState.UNKNOWN, ""));
            change(name, Map.of("role", role, "host", "10.0." + number / 256 + "." + number % 256));
            setState(name, NodeState.ONLINE, "");
        }
        awa.setLocalState(new LocalState(LocalState.Phase.RUNNING, Duration.ZERO, Optional.empty(), Optional.empty()));
        awa.showStatus(this::status);
        awa.log().showStatus(this::logStatus);
    }

    public synchronized ExampleCluster advance(Duration time) {
        now = now.plus(time);
        return this;
    }

    public synchronized Instant now() {
        return now;
    }

    public synchronized void change(String node, Map<String, ?> columns) {
        nodes.put(node, NodeStatus.COLUMNS.with(nodes.get(node), columns));
    }

    /** Makes a node an application instance with this health and release. */
    public synchronized void setHealth(String node, HealthState health, String release, String... failingChecks) {
        nodes.put(node, Statuses.withHealth(nodes.get(node), health, release, failingChecks));
    }

    /** Changes the state of a node, with the event and the problem that a real node reports. */
    public synchronized ExampleCluster setState(String name, NodeState next, String reason) {
        NodeStatus before = nodes.get(name);
        boolean isOnline = next == NodeState.ONLINE;
        change(name, Map.of("status", next.word(), "reason", reason, "since", now));
        problems.removeIf(problem -> problem.subject().equals(name));
        if (!isOnline) {
            add(new Problem(
                    ProblemCode.UNKNOWN,
                    Severity.CRITICAL,
                    name,
                    "offline since " + now + ": " + reason,
                    "start it on " + before.host() + ", or remove it: awa node delete " + name));
        }
        Map<String, String> details = Map.of(
                "node", before.id().toString(),
                "from", before.state().word(),
                "to", next.word(),
                "reason", reason,
                "away", (before.state() == NodeState.OFFLINE ? before.since() : now).toString());
        String message = name + " is " + next.word() + (isOnline ? "" : ": " + reason);
        return record(EventType.NODE_STATUS, isOnline ? Severity.INFO : Severity.CRITICAL, message, details);
    }

    public ExampleCluster outage(String name, Duration length, String reason) {
        return setState(name, NodeState.OFFLINE, reason).advance(length).setState(name, NodeState.ONLINE, "");
    }

    public synchronized ExampleCluster record(
            EventType type, Severity severity, String message, Map<String, String> details) {
        long number = awa.events().last(EventStream.CLUSTER) + 1;
        awa.emit(new Event(EventStream.CLUSTER, number, now, type, severity, "cluster", message, details));
        return this;
    }

    public synchronized void add(Problem problem) {
        problems.add(problem);
        problems.sort(Comparator.comparing(Problem::severity).reversed());
    }

    public synchronized <T> void set(Section<T> section, List<T> rows) {
        sections = sections.with(section, rows);
    }

    public synchronized void set(Sections all) {
        sections = all;
    }

    public synchronized void set(LocalState next) {
        awa.setLocalState(next);
    }

    public synchronized void setQuorum(boolean next) {
        quorum = next;
    }

    /** Lets db-1 hold the leases of exactly these leaderships. */
    public synchronized void hold(String... leaderships) {
        awa.failover().hold(leaderships);
    }

    public synchronized ClusterStatus status() {
        List<NodeStatus> all = List.copyOf(nodes.values());
        List<String> voters = nodes.keySet().stream().limit(3).toList();
        return new ClusterStatus(
                "orders",
                now,
                "db-1",
                all.get(0).id(),
                17,
                ChangeHash.EMPTY,
                quorum,
                quorum,
                Optional.of("db-1").filter(leader -> quorum),
                3,
                1,
                voters,
                "tls",
                all,
                problems,
                sections);
    }

    private synchronized LogStatus logStatus() {
        return LogStatus.nothing("db-1")
                .with(nodes.values().stream()
                        .map(node -> new LogMember(
                                node.id(),
                                node.name(),
                                node.role(),
                                node.state(),
                                Votes.AUTO,
                                false,
                                OptionalLong.of(9),
                                node.lag(),
                                node.lastSeen()))
                        .toList());
    }

    /** Returns a node that can only be read, so a handler that changes anything fails. */
    public Awa awa() {
        return Restricted.to(
                awa, "status", "localState", "events", "last", "since", "log", "failover", "isLeader", "lostLeases");
    }
}
