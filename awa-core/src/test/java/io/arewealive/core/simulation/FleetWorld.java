package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.NodeNames;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.simulation.SimDaemon.State;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Adds daemons to a {@link Simulation}: their failures, the controllers in each process, an operator, and the invariants of repairs. */
final class FleetWorld {
    static final String CHECK = "mend-cache";

    /** The longest pause between restarts, and the time to confirm a failure. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    final Simulation simulation;
    final SplittableRandom random;

    /** The text of all results. No decision may depend on it. */
    final String detail;

    /** A check repairs this one. */
    final SimDaemon cache = new SimDaemon("cache", "n1", "na");

    /** A package runs this one. */
    final SimDaemon packaged = new SimDaemon("packaged", "n2", "na");

    final List<SimDaemon> daemons = List.of(
            new SimDaemon("web-1", "n1", "na"),
            new SimDaemon("web-3", "n3", "na"),
            new SimDaemon("db-1", "n1", ServiceInfo.MASTER),
            new SimDaemon("db-2", "n2", ServiceInfo.SLAVE),
            cache,
            packaged);

    /** Every command, with its time. */
    final List<String> commands = new ArrayList<>();

    private final FleetOperator operator = new FleetOperator(this);

    /** Since when all running processes have known that a daemon must be left alone. */
    private final Map<SimDaemon, Long> leftAloneSinceNanos = new HashMap<>();

    /** The invariants are checked inside probes and commands, whose callers catch everything. */
    private final List<String> violations = new ArrayList<>();

    FleetWorld(long seed, Trace.Detail trace, String detail) {
        this.simulation = new Simulation(seed, trace, Plan.of(seed).withoutWork());
        this.random = new SplittableRandom(seed + 2);
        this.detail = detail;
        simulation.onStart = process -> {
            var unused = new SimFleet(this, process);
        };
    }

    /** A cluster that loses its records forgets roles and requests, and clocks end maintenance windows. */
    static boolean isSuitable(Plan plan) {
        return plan.size() >= 3
                && plan.size() <= 5
                && plan.protocol() == Protocol.VERSION
                && plan.discovery().compareTo(Plan.Discovery.DATABASE) < 0
                && !plan.faults().contains(Faults.Kind.CLOCK_JUMP);
    }

    FleetWorld run() {
        simulation.run(
                () -> {
                    simulation.repeat(SECOND / 4, this::verify);
                    awaitFirstProbes();
                    simulation.repeat(SECOND, this::disturb);
                    simulation.cluster.run(Duration.ofSeconds(random.nextInt(30)));
                    simulation.faults.stop(anyOf(simulation.running()), 10 * SECOND);
                    simulation.cluster.run(Duration.ofSeconds(random.nextInt(8, 20)));
                    simulation.faults.inject();
                },
                () -> {
                    simulation.faults.stopped().forEach(simulation::boot);
                    simulation.cluster.run(Duration.ofSeconds(15));
                    if (anyProcess().isPresent()) { // some faults end the quorum for good
                        awaitRepairs();
                    }
                });
        return this;
    }

    /** AWA does not know the role of a service that was never probed. */
    private void awaitFirstProbes() {
        var check = new ScheduledCheck(
                "sim",
                "",
                Duration.ofSeconds(2),
                "{}",
                "",
                Instant.EPOCH,
                Optional.empty(),
                new NodeNames(List.of(cache.host)),
                Optional.of(cache.name));
        awaitUntil("first probes", process -> {
            RegistrySnapshot records = recordsOf(process);
            if (records.checks().isEmpty()) {
                FleetOperator.write(process, ServiceRecords.CHECKS.writeAt(0, CHECK, check));
            }
            return !records.checks().isEmpty()
                    && daemons.stream()
                            .allMatch(each -> records.state(each.key()).isPresent());
        });
    }

    private void awaitUntil(String what, Predicate<NodeProcess> condition) {
        long endNanos = now() + LIMIT.toNanos();
        while (anyProcess().filter(condition).isEmpty()) {
            assertTrue(now() < endNanos, () -> "not in time: " + what + "\n" + describe());
            simulation.cluster.run(Duration.ofSeconds(1));
        }
    }

    private String describe() {
        return daemons.stream().map(each -> each.name + " " + each.state).toList() + " "
                + anyProcess().map(each -> recordsOf(each).actions().toString()).orElse("no quorum");
    }

    private Stream<NodeProcess> processes() {
        return simulation.running().stream()
                .filter(host -> host.published.isPresent())
                .map(simulation::process);
    }

    private Optional<NodeProcess> anyProcess() {
        List<NodeProcess> able = processes()
                .filter(each -> !each.host.frozen && each.context.hasQuorum())
                .toList();
        return able.isEmpty() ? Optional.empty() : Optional.of(anyOf(able));
    }

    private static RegistrySnapshot recordsOf(NodeProcess process) {
        return RegistrySnapshot.of(process.context.records().snapshot());
    }

    private void disturb() {
        if (simulation.faults.haveEnded) {
            return;
        }
        SimDaemon daemon = anyOf(daemons);
        if (random.nextInt(3) == 0 && daemon.at(now()) == State.UP) {
            daemon.state = Plan.any(
                    random, State.DOWN, State.DOWN, State.HUNG, State.WRONG, State.STUMBLING, State.BUSY, State.HIDDEN);
            daemon.stateEndNanos = now() + (daemon.state == State.STUMBLING ? 900 * MILLI : 15 * SECOND);
        }
        anyProcess().ifPresent(operator::act);
    }

    /** Lets the replica lose its connection just before a switch is requested, so that its stored state is outdated. */
    void maybeDisconnect(SimDaemon replica) {
        boolean isAnySwitchOpen = processes()
                .flatMap(each -> recordsOf(each).actions().values().stream())
                .flatMap(stored -> stored.record().stream())
                .anyMatch(action -> action.order().type() == ActionType.DEMOTE);
        if (!isAnySwitchOpen && random.nextBoolean()) {
            replica.disconnectedUntilNanos = now() + Plan.any(random, 4, 4, 30) * SECOND;
            simulation.trace.reached("switch to a disconnected replica", true);
        }
    }

    /** A primary that has failed a moment ago may rightly have been taken for dead. */
    private void checkSuccessor(SimDaemon primary) {
        boolean hasRunSteadily =
                primary.isPrimary && primary.at(now()) == State.UP && now() - primary.stateEndNanos > SECOND;
        for (SimDaemon other : daemons) {
            require(
                    !hasRunSteadily || other.replication(now()) != ReplicationState.DISCONNECTED,
                    "switch to a replica that lacks data",
                    other);
        }
    }

    /** Each daemon that fails, and whose node runs, must be repaired. */
    private void awaitRepairs() {
        List<SimDaemon> repairable = daemons.stream()
                .filter(daemon -> !daemon.isDatabase() && !daemon.equals(packaged))
                .filter(daemon -> processes()
                        .anyMatch(each -> each.host.self.name().equals(daemon.host)
                                && each.host.snapshot().joined()
                                && each.context.hasQuorum()))
                .toList();
        repairable.forEach(daemon -> daemon.state = Plan.any(random, State.DOWN, State.HUNG, State.WRONG));
        awaitUntil(
                "repair of " + repairable.stream().map(each -> each.name).toList(),
                process -> repairable.stream()
                                .filter(daemon -> !operator.release(process, daemon) || daemon.at(now()) != State.UP)
                                .count()
                        == 0);
        verify();
        simulation.trace.reached("all repaired", !repairable.isEmpty());
    }

    private void verify() {
        assertEquals(List.of(), violations);
        for (SimDaemon daemon : daemons) {
            if (processes().allMatch(each -> isLeftAlone(recordsOf(each).desiredState(daemon.key())))) {
                leftAloneSinceNanos.putIfAbsent(daemon, now());
            } else {
                leftAloneSinceNanos.remove(daemon);
            }
        }
        processes().findFirst().map(FleetWorld::recordsOf).ifPresent(records -> {
            simulation.trace.reached(
                    "master without a node",
                    daemons.stream()
                            .anyMatch(each -> each.isPrimary
                                    && records.state(each.key()).isPresent()
                                    && !records.isMonitorable(each.key())));
            simulation.trace.reached(
                    "local command refused",
                    records.actions().values().stream()
                            .flatMap(stored -> stored.record().stream())
                            .anyMatch(action -> action.isStuck()
                                    && action.order().type().role().isEmpty()
                                    && action.progress().assignment().isEmpty()));
        });
    }

    private static boolean isLeftAlone(DesiredServiceState desired) {
        return desired.stopped() || desired.maintenance().isPresent();
    }

    void require(boolean condition, String violation, SimDaemon daemon) {
        if (!condition) {
            violations.add(violation + ": " + daemon.name);
        }
    }

    /** A request that comes after the claim of a repair no longer prevents it. */
    void repairBegins(SimDaemon daemon, NodeProcess process, long claimRevision) {
        RegistrySnapshot records = recordsOf(process);
        boolean isEarlier = records.desiredRevision(daemon.key()) < claimRevision;
        require(!isEarlier || !isLeftAlone(records.desiredState(daemon.key())), "repair against a request", daemon);
        require(!records.desiredState(daemon.key()).stopped(), "repair against a request", daemon);
        require(!daemon.equals(packaged), "second run of a package", daemon);
        simulation.trace.reached("service restarted", true);
    }

    /** The action of a check is not in the queue, so a request takes a moment to reach it. */
    void repairedByCheck(SimDaemon daemon, NodeProcess process) {
        long sinceNanos = Math.max(leftAloneSinceNanos.getOrDefault(daemon, now()), process.resumedNanos);
        require(
                now() - sinceNanos < SECOND || !isLeftAlone(recordsOf(process).desiredState(daemon.key())),
                "repair against a request",
                daemon);
        commands.add(now() + " mend " + daemon.name);
        simulation.trace.reached("check repaired", true);
        daemon.start();
    }

    void run(SimDaemon daemon, String command, String machine) throws IOException {
        commands.add(now() + " " + command + " " + daemon.name);
        simulation.trace.print(machine, command + " " + daemon.name + ", which is " + daemon.at(now()));
        State state = daemon.at(now());
        if (random.nextInt(15) == 0 && !simulation.faults.haveEnded) {
            throw new IOException(detail);
        }
        switch (command) {
            case "start" -> {
                simulation.trace.reached(
                        "start after draining", daemon.stateEndNanos > now() - SECOND && state == State.DOWN);
                if (state == State.DOWN) {
                    daemon.start();
                }
            }
            case "stop" -> {
                daemon.state = state != State.DOWN && random.nextBoolean() ? State.DRAINING : State.DOWN;
                daemon.stateEndNanos = now() + 2 * SECOND;
            }
            default -> {
                if (state == State.DOWN || state == State.HUNG) {
                    throw new IOException(detail);
                }
                if (command.equals("demote")) {
                    checkSuccessor(daemon);
                }
                daemon.isPrimary = command.equals("promote");
                simulation.trace.reached("primary changed", daemon.isPrimary && daemon.role.equals(ServiceInfo.SLAVE));
            }
        }
        require(daemons.stream().filter(each -> each.isPrimary).count() <= 1, "two primaries", daemon);
    }

    SimDaemon daemon(String name) {
        return daemons.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    long now() {
        return simulation.cluster.nanos();
    }

    <T> T anyOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
