package io.arewealive.core.scenario;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.alerts.AlertController;
import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.MemoryAlertFile;
import io.arewealive.core.alerts.ShownProblems;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.execution.ActionExecutor;
import io.arewealive.core.fleet.monitor.DefinitionSource;
import io.arewealive.core.fleet.monitor.MonitorLoop;
import io.arewealive.core.fleet.probe.Background;
import io.arewealive.core.fleet.registry.ServiceProblems;
import io.arewealive.core.fleet.registry.ServiceSection;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.remedy.Wording;
import io.arewealive.log.LogStatus;
import io.arewealive.node.ChangeHash;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One node of a {@link Scenario}. */
public final class ScenarioNode {

    private static final Duration LATENCY = Duration.ofMillis(1);

    public final String name;
    public final String host;
    public final List<AlertReceiver> receivers = new ArrayList<>();

    /** The problems that only this node observes. */
    public final List<Problem> problems = new ArrayList<>();

    /** What the next start monitors. */
    final List<ServiceDefinition> definitions = new ArrayList<>();

    boolean isSynced = true;
    boolean isReportedByCluster;
    final MemoryAlertFile alertFile = new MemoryAlertFile();

    private final Scenario scenario;
    private final ServiceSection section;
    private NodeStatus row;
    private NodeStatus rowWithoutMaintenance;
    private long incarnation;
    private NodeProgram program;

    ScenarioNode(Scenario scenario, int number) {
        this.scenario = scenario;
        this.name = "n" + number;
        this.host = name + ".test";
        this.section = new ServiceSection(scenario::now);
        this.row = NodeStatus.COLUMNS.with(
                Statuses.node(name, NodeState.ONLINE, ""), Map.of("host", host, "protocol", (long) Protocol.VERSION));
        this.rowWithoutMaintenance = row;
        receivers.add(scenario.inbox.on(name));
    }

    public void start() {
        become(NodeState.ONLINE);
        program = new NodeProgram();
    }

    public void kill() {
        become(NodeState.OFFLINE);
        incarnation++;
    }

    public void stop() {
        become(NodeState.LEFT);
        incarnation++;
    }

    public void delete() {
        stop();
        scenario.nodes.remove(this);
    }

    /** Sets the state that the others observe. A running node that is not online is cut off. */
    public void become(NodeState state) {
        set(Map.of("status", state.word(), "since", scenario.now()));
    }

    void set(Map<String, Object> columns) {
        row = NodeStatus.COLUMNS.with(row, columns);
        rowWithoutMaintenance = NodeStatus.COLUMNS.with(rowWithoutMaintenance, columns);
    }

    public void setMaintenance(boolean isOn) {
        row = isOn ? Statuses.inMaintenance(row, false) : rowWithoutMaintenance;
    }

    boolean isOnline() {
        return row.state() == NodeState.ONLINE;
    }

    public void monitor(ServiceDefinition definition) {
        definitions.add(definition);
        program.monitor.add(definition);
    }

    /** Monitors the definitions of a source, like the services that were added to the store. */
    void follow(DefinitionSource source) {
        program.monitor.addSource("stored", source);
    }

    public ControllerContext context() {
        return program.context;
    }

    AlertController alerts() {
        return program.alerts;
    }

    private NodeStatus seenBy(ScenarioNode viewer) {
        return viewer.isOnline()
                ? row
                : NodeStatus.COLUMNS.with(
                        row, Map.of("status", (equals(viewer) ? NodeState.ONLINE : NodeState.OFFLINE).word()));
    }

    private boolean hasQuorum() {
        return !scenario.lacksQuorum
                && isOnline()
                && 2 * scenario.nodes.stream().filter(ScenarioNode::isOnline).count() > scenario.nodes.size();
    }

    private NodeSnapshot snapshot() {
        boolean quorum = hasQuorum();
        var status = new ClusterStatus(
                "shop",
                scenario.now(),
                row.name(),
                row.id(),
                1,
                ChangeHash.EMPTY,
                isSynced,
                quorum,
                quorum ? Optional.of(scenario.leader().name) : Optional.empty(),
                1,
                scenario.epoch,
                List.of(),
                "loopback",
                scenario.nodes.stream().map(each -> each.seenBy(this)).toList(),
                quorum
                        ? List.of()
                        : List.of(new Problem(
                                ProblemCode.NO_QUORUM, Severity.CRITICAL, "cluster", "no quorum", "start the others")),
                Sections.EMPTY);
        return new NodeSnapshot(
                status,
                List.of(),
                null,
                Map.of(),
                true,
                Optional.empty(),
                scenario.events,
                0,
                null,
                new NodeSnapshot.LogSummary(LogStatus.nothing(name), 3, 1),
                Map.of(),
                Optional.empty(),
                isReportedByCluster,
                scenario.nanos());
    }

    public ClusterStatus status() {
        return ShownProblems.of(observed(), scenario.records.snapshot());
    }

    private ClusterStatus observed() {
        ClusterStatus plain = snapshot().status();
        Sections sections = section.addTo(plain.sections(), scenario.records.snapshot(), plain);
        List<Problem> all = new ArrayList<>(plain.problems());
        all.addAll(scenario.problems);
        all.addAll(problems);
        all.addAll(ServiceProblems.of(
                sections, section, scenario.now(), new Wording(RemedyStyle.COMMANDS, plain.quorum())));
        all.addAll(section.differences());
        all.addAll(program.alerts.problems());
        all.replaceAll(Mutes.of(name, plain.nodes(), all)::apply);
        return plain.with(plain.nodes(), all).with(sections);
    }

    /** The controllers from one start until the next stop. */
    private final class NodeProgram implements Background {
        private final ControllerContext context = new ControllerContext(
                ++incarnation,
                ScenarioNode.this::snapshot,
                scenario.records,
                (id, command, timeout, then) -> execute(() -> then.accept(
                        hasQuorum()
                                ? scenario.apply(command)
                                : new Outcome.NoQuorum(CommandId.madeAt(0), "no quorum"))),
                Optional.empty(),
                scenario::nanos,
                scenario::now);
        private final MonitorLoop monitor = new MonitorLoop(
                context, this, Daemon.MAY_STOP::equals, () -> stepAfter(LATENCY), (what, part) -> part.run());
        private final ActionExecutor actions =
                new ActionExecutor(context, monitor::find, this, (what, part) -> part.run());
        private final AlertController alerts = new AlertController(
                context, ScenarioNode.this::observed, () -> receivers, alertFile, () -> execute(alerts()::deliver));
        private Runnable cancelStep = () -> {};

        NodeProgram() {
            definitions.forEach(monitor::add);
            stepAfter(LATENCY);
            repeat(Duration.ofMillis(250), actions::snapshotChanged);
            repeat(AlertController.INTERVAL, alerts::evaluate);
        }

        private void stepAfter(Duration pause) {
            cancelStep.run();
            cancelStep = after(
                    pause,
                    () -> stepAfter(LATENCY.plusNanos(
                            Math.max(0, monitor.step().orElse(scenario.nanos() + 1_000_000_000) - scenario.nanos()))));
        }

        private void repeat(Duration interval, Runnable task) {
            Runnable unused = after(interval, () -> {
                task.run();
                repeat(interval, task);
            });
        }

        @Override
        public void execute(Runnable task) {
            Runnable unused = after(LATENCY, task);
        }

        @Override
        public Runnable after(Duration pause, Runnable task) {
            return scenario.after(pause, () -> {
                if (context.incarnation() == incarnation) {
                    task.run();
                }
            });
        }
    }
}
