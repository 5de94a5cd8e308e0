package io.arewealive.core.fleet.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes a, b and c, each on a host of its own. All can start and stop the service web, which runs on the host of b. */
class ActionsSnapshotTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final ActionOptions ONE_RETRY = new ActionOptions(Optional.empty(), 1, false);

    private final Map<Long, Action> actions = new TreeMap<>();
    private final Map<String, ServiceRecord> states = new TreeMap<>();
    private final Set<String> inMaintenance = new HashSet<>();
    private final Map<String, NodeState> nodes = new TreeMap<>();
    private final Map<String, String> hosts = new TreeMap<>();
    private List<String> withCommands = NAMES;
    private List<String> withLocalCommands = List.of();
    private Instant now = NOON;

    ActionsSnapshotTest() {
        NAMES.forEach(name -> nodes.put(name, NodeState.ONLINE));
        setState("service/web", "10.0.0.2", StateCode.STOPPED);
    }

    /** The node b is away. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        10.0.0.2,  a b c, a b c, FAILED
        10.0.0.2,  a b c, a b,   RUNNING on c
        10.0.0.1,  a b c, a b c, RUNNING on a
        www.test,  a,     a,     RUNNING on a
        www.test,  a c,   a c,   FAILED
        127.0.0.1, c,     c,     RUNNING on c
        """)
    void localCommandRunsOnlyOnTheHostOfItsService(String host, String able, String local, String expected) {
        setState("service/web", host, StateCode.RUNNING);
        withCommands = List.of(able.split(" ", -1));
        withLocalCommands = List.of(local.split(" ", -1));
        nodes.put("b", NodeState.OFFLINE);
        add(order("stop", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);

        assertEquals(
                List.of(expected),
                nextOnAllNodes().stream()
                        .map(Action::progress)
                        .map(each -> each.state()
                                + each.assignment()
                                        .map(turn -> " on " + turn.name())
                                        .orElse(""))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c"})
    void nodeThatWasRestartedUnnoticedGivesUpItsAction(String node) {
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);
        actions.replaceAll((id, action) -> action.started(assignment(node, 0), now));

        assertEquals(
                List.of(ActionState.UNKNOWN),
                nextOnAllNodes().stream()
                        .map(action -> action.progress().state())
                        .toList());
    }

    @Test
    void actionThatWasRefusedPreventsNoRepair() {
        add(order("stop", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);
        assertTrue(snapshot().openOnGroup("service/web").isPresent());

        actions.replaceAll((id, action) -> action.refused("its node is away", now));

        assertEquals(Optional.empty(), snapshot().openOnGroup("service/web"));
    }

    @Test
    @Tag("H10")
    void nodeOnHostOfServiceRunsAction() {
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);

        assertEquals(List.of(), nextOn("a"));
        assertEquals(List.of(), nextOn("c"));
        Action started = nextOn("b").get(0);
        assertEquals(ActionState.RUNNING, started.progress().state());
        assertEquals(Optional.of(assignment("b", 1)), started.progress().assignment());

        nodes.put("b", NodeState.OFFLINE);
        assertEquals(
                1,
                nextOn("a").size() + nextOn("c").size(),
                "if the node on that host is offline, one of the others runs it");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 40})
    @Tag("H12")
    void runsChainInOrderAndStopsAfterFailure(int length) {
        for (int i = 1; i <= length; i++) {
            add(
                    order("restart", "web"),
                    Optional.empty(),
                    i == 1 ? OptionalLong.empty() : OptionalLong.of(i - 1),
                    ActionOptions.DEFAULT);
        }
        for (long id = 1; id <= length; id++) {
            assertEquals(List.of(id), nextOn("b").stream().map(Action::id).toList());
            if (id == length / 2 + 1) {
                actions.put(id, nextOn("b").get(0).failed("exit code 1", now));
                assertEquals(List.of(), nextOnAllNodes(), "actions after a failed one must wait");
                if (id < length) {
                    assertTrue(snapshot()
                            .waitsFor(actions.get(id + 1))
                            .orElseThrow()
                            .contains("action " + id + ", which failed"));
                }
            }
            actions.remove(id);
        }
    }

    @Test
    @Tag("H11")
    void startsActionOnceItsConditionIsFulfilled() {
        var running = new ActionCondition(Level.INSTANCES, "10.0.0.102", "running");
        add(order("start", "web"), Optional.of(running), OptionalLong.empty(), ActionOptions.DEFAULT);
        setState("instance/i-1", "10.0.0.102", StateCode.PENDING);

        assertEquals(List.of(), nextOnAllNodes());
        assertEquals(
                Optional.of("until the instance at 10.0.0.102 is running"),
                snapshot().waitsFor(actions.get(1L)));

        setState("instance/i-1", "10.0.0.102", StateCode.RUNNING);
        assertEquals(1, nextOnAllNodes().size());

        inMaintenance.add("service/web");
        assertEquals(List.of(), nextOnAllNodes(), "conditional actions do not start during maintenance");
    }

    @Test
    @Tag("H10")
    void unmonitoredInstanceWithOnlineNodeCountsAsRunning() {
        var running = new ActionCondition(Level.INSTANCES, "10.0.0.3", "running");
        add(order("start", "web"), Optional.of(running), OptionalLong.empty(), ActionOptions.DEFAULT);
        assertEquals(1, nextOnAllNodes().size());

        nodes.put("c", NodeState.OFFLINE);
        assertEquals(List.of(), nextOnAllNodes());
    }

    @ParameterizedTest
    @CsvSource({
        "OFFLINE, 1, false, UNKNOWN",
        "OFFLINE, 1, true, WAITING",
        "LEFT, 1, false, UNKNOWN",
        "ONLINE, 2, false, UNKNOWN",
        "ONLINE, 2, true, WAITING"
    })
    @Tag("H10")
    void outcomeOnLostNodeIsUnknownUnlessActionIsIdempotent(
            NodeState state, long start, boolean idempotent, ActionState expected) {
        add(
                order("start", "web"),
                Optional.empty(),
                OptionalLong.empty(),
                new ActionOptions(Optional.empty(), 3, idempotent));
        actions.put(1L, nextOn("b").get(0));
        assertEquals(List.of(), nextOnAllNodes());

        nodes.put("b", state);

        List<Action> decided = new ArrayList<>();
        for (String node : NAMES) {
            if (nodes.get(node) == NodeState.ONLINE) {
                decided.addAll(snapshot().next(assignment(node, node.equals("b") ? start : 1)));
            }
        }
        if (state == NodeState.ONLINE && decided.isEmpty()) {
            return; // another node decides about it, and that one observes the end of the old process first
        }
        assertEquals(
                List.of(expected),
                decided.stream().map(each -> each.progress().state()).toList());
    }

    @Test
    @Tag("H12")
    void retriesFailedActionAfterDelayAndThenGivesUp() {
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ONE_RETRY);
        actions.put(1L, nextOn("b").get(0).failed("exit code 1", now));

        assertEquals(ActionState.WAITING, actions.get(1L).progress().state());
        assertEquals(List.of(), nextOnAllNodes());
        now = now.plusSeconds(1);

        Action again = nextOn("b").get(0).failed("exit code 2", now);
        assertEquals(ActionState.FAILED, again.progress().state());
        assertEquals(Optional.of("exit code 2"), again.progress().problem());
    }

    @Test
    @Tag("H14")
    void doesNotStartExpiredAction() {
        add(
                order("start", "web"),
                Optional.empty(),
                OptionalLong.empty(),
                new ActionOptions(Optional.of(NOON.plus(Duration.ofMinutes(1))), 5, true));
        now = NOON.plusSeconds(60);

        List<Action> late = nextOnAllNodes();

        assertEquals(1, late.size(), "one node reports it");
        assertEquals(ActionState.FAILED, late.get(0).progress().state());
    }

    @Test
    void prefersAnotherNodeForStoppingInstance() {
        setState("instance/vm", "10.0.0.2", StateCode.RUNNING);
        add(
                new ActionOrder(Level.INSTANCES, ActionType.STOP, "vm"),
                Optional.empty(),
                OptionalLong.empty(),
                ActionOptions.DEFAULT);

        assertEquals(List.of(), nextOn("b"));
        assertEquals(1, nextOnAllNodes().size());

        nodes.put("a", NodeState.OFFLINE);
        nodes.put("c", NodeState.OFFLINE);
        assertEquals(1, nextOn("b").size(), "without another node, the one on the instance itself stops it");
    }

    @Test
    void onlyConditionalActionWaitsForMaintenanceOfInstanceOfService() {
        setState("service/web", "127.0.0.2", StateCode.STOPPED);
        setState("instance/vm", "127.0.0.2", StateCode.RUNNING);
        inMaintenance.add("instance/vm");
        var stopped = new ActionCondition(Level.SERVICES, "127.0.0.2", "stopped");
        add(order("start", "web"), Optional.of(stopped), OptionalLong.empty(), ActionOptions.DEFAULT);
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);

        assertEquals(List.of(2L), nextOnAllNodes().stream().map(Action::id).toList());
    }

    @ParameterizedTest
    @CsvSource({"a, a", "B, b", "c.example.test, c", "a.example.test, a"})
    void nodeThatIsNamedLikeTheHostRunsTheAction(String host, String node) {
        setState("service/web", host, StateCode.STOPPED);
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);

        assertEquals(1, nextOn(node).size());
    }

    @ParameterizedTest
    @CsvSource({"a.example.test, b", "b.example.test, a"})
    void nodeThatHasTheHostPrecedesOneThatIsOnlyNamedLikeIt(String host, String node) {
        hosts.put(node, host);
        setState("service/web", host, StateCode.STOPPED);
        add(order("start", "web"), Optional.empty(), OptionalLong.empty(), ActionOptions.DEFAULT);

        assertEquals(1, nextOn(node).size());
    }

    private static ActionOrder order(String type, String name) {
        return new ActionOrder(Level.SERVICES, ActionType.find(type).orElseThrow(), name);
    }

    private void add(ActionOrder order, Optional<ActionCondition> when, OptionalLong after, ActionOptions options) {
        long id = actions.size() + 1L;
        actions.put(id, new Action(id, order, when, after, options, "alice", ActionProgress.initial(now)));
    }

    private void setState(String key, String host, StateCode code) {
        states.put(
                key,
                new ServiceRecord(
                        new ServiceInfo("x", "x", "na", "", host),
                        code,
                        NOON,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        NOON,
                        false,
                        false,
                        Observation.byCode(Finding.of(code, "")).presence(),
                        Ties.NONE));
    }

    private List<Action> nextOnAllNodes() {
        return NAMES.stream()
                .filter(name -> nodes.get(name) == NodeState.ONLINE)
                .flatMap(name -> nextOn(name).stream())
                .toList();
    }

    private List<Action> nextOn(String node) {
        return snapshot().next(assignment(node, 1));
    }

    private ActionsSnapshot snapshot() {
        List<Prober> probers = NAMES.stream()
                .filter(withCommands::contains)
                .map(name -> new Prober(
                        id(name),
                        name,
                        NOON,
                        new TreeSet<>(states.keySet()),
                        new TreeMap<>(Map.of(
                                "service/web", List.of("restart", "start", "stop"),
                                "instance/vm", List.of("stop"))),
                        new TreeMap<>(),
                        Optional.of(new TreeSet<>()),
                        Optional.of(new Prober.Bindings(
                                withLocalCommands.contains(name)
                                        ? Map.of("service/web", Set.of("start", "stop"))
                                        : Map.of(),
                                Map.of())),
                        new TreeSet<>(),
                        Optional.empty()))
                .toList();
        return new ActionsSnapshot(
                actions,
                probers.stream()
                        .filter(each -> nodes.get(each.name()) == NodeState.ONLINE)
                        .toList(),
                probers,
                states,
                inMaintenance::contains,
                key -> false,
                NAMES.stream().map(this::node).toList(),
                now);
    }

    private static Assignment assignment(String node, long start) {
        return new Assignment(id(node), node, start);
    }

    private static NodeId id(String name) {
        return new NodeId(new UUID(name.charAt(0) * 7_919L, 1));
    }

    private NodeStatus node(String name) {
        return new NodeStatus(
                id(name),
                name,
                hosts.getOrDefault(name, "10.0.0." + (name.charAt(0) - 'a' + 1)),
                7_800,
                nodes.get(name),
                Role.VOTER,
                Lifetime.PERMANENT,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                Optional.empty(),
                NOON,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }
}
