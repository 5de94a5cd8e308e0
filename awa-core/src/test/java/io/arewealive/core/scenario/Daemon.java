package io.arewealive.core.scenario;

import io.arewealive.core.fleet.probe.ObservingProbe;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Endpoint;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.UnitState;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Section;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A service, a machine or the subject of a check in a {@link Scenario}: its settings, and its real state. It is probed every 10 s, with two retries. */
public final class Daemon {

    public static final Observation UP = Observation.HEALTHY;
    public static final Observation DOWN =
            Observation.of(StateCode.SILENT, "refused", Presence.REFUSED, JustifiedRepair.RESTART);
    static final Observation HUNG =
            Observation.of(StateCode.SILENT, "no answer", Presence.SILENT, JustifiedRepair.RESTART);
    static final Observation WRONG =
            Observation.of(StateCode.WRONG_ANSWER, "status 500", Presence.ANSWERING, JustifiedRepair.RESTART);
    static final Observation OFF = Observation.of(StateCode.STOPPED, "off", Presence.ABSENT, JustifiedRepair.RESTART);

    /** The name of the machine that may stop without a request. */
    static final String MAY_STOP = "nightly";

    static final int ACTION_TIMEOUT = 40;

    final String name;
    Observation state = UP;

    /** The state after a start, or after the action of a check. */
    Observation started = UP;

    /** The state after a stop. */
    Observation stopped = DOWN;

    final Set<String> commands = new HashSet<>(Set.of("start", "stop"));
    final Set<String> failingCommands = new HashSet<>();

    /** The commands during which their node is lost. */
    final Set<String> fatalCommands = new HashSet<>();

    final Set<String> unreachableFrom = new HashSet<>();
    /** The states that single nodes find instead of {@link #state}. */
    final Map<String, Observation> stateOn = new HashMap<>();

    final Set<String> local = new HashSet<>();
    Optional<String> packageName = Optional.empty();
    String fingerprint = "";
    Map<String, String> environment = Map.of();
    CheckRepair.Outcome actionOutcome = CheckRepair.Outcome.SUCCEEDED;
    String address = "";
    String port = "";
    boolean isRedis;
    boolean isPerInstance;
    int probes;

    /** What systemd reports; null if the commands name no unit. */
    UnitState unit;

    private final Scenario scenario;
    private Level level = Level.SERVICES;
    private Service service;
    private boolean restarts;
    private String key;
    private int failingProbes;

    public Daemon(Scenario scenario, String name, String host) {
        this.scenario = scenario;
        this.name = name;
        this.service =
                Service.named(name).withHost(host).withInterval(Duration.ofSeconds(10), Duration.ofSeconds(3), 2);
    }

    Daemon asMachine() {
        level = Level.INSTANCES;
        stopped = OFF;
        return this;
    }

    Daemon withRestarts() {
        restarts = true;
        return withLocalCommands();
    }

    Daemon withLocalCommands() {
        local.addAll(List.of("start", "stop", "restart"));
        return this;
    }

    /** Binds its commands as a node does if the setting {@code commands} is missing. */
    Daemon withDefaultCommands() {
        local.addAll(commands);
        local.add(Handling.BY_DEFAULT);
        return withLocalCommands();
    }

    Daemon withRole(String role, String cluster) {
        service = service.withKind("db", "postgres").withRole(role, cluster);
        commands.addAll(List.of("promote", "demote"));
        return this;
    }

    Daemon every(int seconds) {
        service = service.withInterval(Duration.ofSeconds(seconds), service.timeout(), service.retries());
        return this;
    }

    Daemon ofKind(String kind) {
        service = service.withKind(kind, kind);
        return this;
    }

    Daemon with(Consumer<Daemon> change) {
        change.accept(this);
        return this;
    }

    /** Adds it to the settings of these nodes. */
    public Daemon on(ScenarioNode... nodes) {
        key = level.key(name);
        Handling handling = Handling.ofService(local, restarts, packageName)
                .withEndpoint(new Endpoint(address, port))
                .withRedis(isRedis);
        for (ScenarioNode node : nodes) {
            Map<String, ServiceAction> actions = new HashMap<>();
            commands.forEach(command -> actions.put(command, variables -> run(node, command, variables)));
            node.monitor(new ServiceDefinition(
                    level,
                    name,
                    service,
                    probe(node),
                    actions,
                    Duration.ofSeconds(ACTION_TIMEOUT),
                    fingerprint,
                    isPerInstance
                            ? Handling.ofInstance(node.name)
                            : unit == null ? handling : handling.withUnits(() -> unit)));
        }
        return this;
    }

    /** Schedules it as a check on one node. It has an action if it has commands. */
    Daemon asCheckOn(ScenarioNode node, String depends, Optional<String> repairs) {
        var check = new LocalCheck(name, node.name);
        key = check.key();
        scenario.write(ServiceRecords.CHECKS.writeAt(
                0,
                name,
                new ScheduledCheck(
                        "tcp",
                        depends,
                        service.interval(),
                        "{}",
                        "",
                        scenario.now(),
                        Optional.empty(),
                        new NodeNames(List.of(node.name)),
                        repairs)));
        CheckRepair action = failure -> {
            scenario.commands.add(node.name + " repair " + name);
            state = actionOutcome == CheckRepair.Outcome.SUCCEEDED ? started : state;
            return new CheckRepair.Result(actionOutcome, Words.of(actionOutcome));
        };
        node.monitor(new ServiceDefinition(
                Level.CHECKS,
                check.name(),
                service.withRole("na", depends),
                probe(node),
                Map.of(),
                Duration.ofSeconds(3),
                "",
                Handling.ofCheck(Optional.of(action).filter(any -> !commands.isEmpty()), repairs)));
        return this;
    }

    private ObservingProbe probe(ScenarioNode node) {
        return (now, timeout) -> {
            probes++;
            if (failingProbes > 0) {
                failingProbes--;
                return WRONG;
            }
            return unreachableFrom.contains(node.name) ? HUNG : stateOn.getOrDefault(node.name, state);
        };
    }

    private void run(ScenarioNode node, String command, Map<String, String> variables) throws IOException {
        scenario.commands.add(node.name + " " + command + " " + name);
        environment = variables;
        if (fatalCommands.remove(command)) {
            node.kill();
        }
        if (failingCommands.contains(command)) {
            throw new IOException(command + " fails");
        }
        state = switch (command) {
            case "start", "restart" -> started;
            case "stop", "remove" -> stopped;
            default -> state;
        };
    }

    void failNextProbes(int count) {
        failingProbes = count;
    }

    String key() {
        return key;
    }

    boolean isUp() {
        return state.isHealthy();
    }

    ServiceRecord stored() {
        return scenario.registry().state(key).orElseThrow();
    }

    ServiceStatus shown() {
        return scenario.status().sections().of(Section.SERVICES).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
