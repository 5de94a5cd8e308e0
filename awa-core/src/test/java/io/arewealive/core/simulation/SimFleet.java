package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.execution.ActionExecutor;
import io.arewealive.core.fleet.monitor.MonitorLoop;
import io.arewealive.core.fleet.probe.Background;
import io.arewealive.core.fleet.probe.ObservingProbe;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.Service;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** The real monitor and executor of actions in one process, with probes and commands that work on {@link SimDaemon}s and check each call. */
final class SimFleet implements Background {
    private static final int RETRIES = 2;

    private final FleetWorld world;
    private final NodeProcess process;
    private final String machine;
    private final MonitorLoop loop;
    private final ActionExecutor executor;

    /** How many of the latest probes have justified a restart, by the key of the target. */
    private final Map<String, Integer> failures = new HashMap<>();

    private final Set<Long> begunRepairs = new HashSet<>();
    private final Map<String, Deque<Boolean>> latestProbes = new HashMap<>();
    private long wakeNanos = Long.MAX_VALUE;

    SimFleet(FleetWorld world, NodeProcess process) {
        this.world = world;
        this.process = process;
        this.machine = process.host.self.name();
        ControllerContext context = process.context.withStore((id, command, timeout, then) -> {
            checkConfirmation(command);
            process.context.store().submit(id, command, timeout, then);
        });
        loop = new MonitorLoop(context, this, any -> false, () -> wakeAfter(0), (what, part) -> part.run());
        executor = new ActionExecutor(context, loop::find, this, (what, part) -> part.run());
        // All nodes have the same settings, except that a database is known on its own host only.
        world.daemons.stream()
                .filter(daemon -> !daemon.isDatabase() || daemon.host.equals(machine))
                .forEach(daemon -> loop.add(service(daemon)));
        if (world.cache.host.equals(machine)) {
            loop.add(check(world.cache));
        }
        process.after(0, this::pollActions);
    }

    private void pollActions() {
        executor.snapshotChanged();
        process.after(300 * MILLI, this::pollActions);
    }

    private void wakeAfter(long nanos) {
        long at = world.now() + nanos;
        if (at < wakeNanos) {
            wakeNanos = at;
            process.after(nanos + MILLI, () -> {
                if (wakeNanos == at && !process.work.isClosed) {
                    wakeNanos = Long.MAX_VALUE;
                    long ownNanos = process.context.nanos().getAsLong();
                    wakeAfter(Math.max(0, loop.step().orElse(ownNanos + SECOND) - ownNanos));
                }
            });
        }
    }

    @Override
    public void execute(Runnable task) {
        Runnable unused = after(Duration.ofMillis(world.random.nextLong(Plan.any(world.random, 5, 5, 5, 400))), task);
    }

    @Override
    public Runnable after(Duration pause, Runnable task) {
        var isCancelled = new AtomicBoolean();
        process.after(pause.toNanos(), () -> {
            if (!isCancelled.get() && !process.work.isClosed) {
                task.run();
            }
        });
        return () -> isCancelled.set(true);
    }

    private ObservingProbe probe(SimDaemon daemon, String key) {
        return (now, timeout) -> {
            Observation found = daemon.at(world.now()).observation(world.detail);
            boolean isEvidence = found.justifies(JustifiedRepair.RESTART);
            failures.put(key, isEvidence ? failures.getOrDefault(key, 0) + 1 : 0);
            Deque<Boolean> latest = latestProbes.computeIfAbsent(key, any -> new ArrayDeque<>());
            latest.addFirst(isEvidence);
            if (latest.size() > 3) {
                latest.removeLast();
            }
            return daemon.isDatabase() && found.serves() ? found.with(daemon.replication(world.now())) : found;
        };
    }

    private ServiceDefinition service(SimDaemon daemon) {
        Map<String, ServiceAction> commands = new HashMap<>();
        for (String name :
                daemon.isDatabase() ? List.of("start", "stop", "promote", "demote") : List.of("start", "stop")) {
            commands.put(name, environment -> run(daemon, name, Long.parseLong(environment.get("AWA_ACTION_ID"))));
        }
        var service = Service.named(daemon.name)
                .withKind(daemon.isDatabase() ? "db" : daemon.name, "sim")
                .withRole(daemon.role, daemon.isDatabase() ? "db" : "")
                .withHost(daemon.host)
                .withInterval(Duration.ofSeconds(2), Duration.ofSeconds(1), RETRIES);
        Optional<String> packageName = Optional.of("db").filter(any -> daemon.equals(world.packaged));
        return new ServiceDefinition(
                        Level.SERVICES, service, probe(daemon, daemon.key()), commands, Duration.ofSeconds(10))
                .with(Handling.ofService(
                        Set.of("start", "stop", "restart", "promote", "demote"),
                        !daemon.equals(world.cache),
                        packageName));
    }

    private ServiceDefinition check(SimDaemon daemon) {
        var check = new LocalCheck(FleetWorld.CHECK, machine);
        var service = Service.named(check.check()).withInterval(Duration.ofSeconds(2), Duration.ofSeconds(1), RETRIES);
        CheckRepair action = failure -> {
            world.require(failure.justifies(JustifiedRepair.RESTART), "repair without evidence", daemon);
            world.repairedByCheck(daemon, process);
            return new CheckRepair.Result(CheckRepair.Outcome.SUCCEEDED, world.detail);
        };
        return new ServiceDefinition(
                Level.CHECKS,
                check.name(),
                service,
                probe(daemon, check.key()),
                Map.of(),
                Duration.ofSeconds(1),
                "",
                Handling.ofCheck(Optional.of(action), Optional.of(daemon.name)));
    }

    /** One failure may be a probe that a pause of the process has made late. */
    private void checkConfirmation(Command command) {
        if (command instanceof Command.WriteAndPublish write) {
            write.events().stream()
                    .filter(event -> "repair".equals(event.details().get("state")))
                    .filter(event -> "restart".equals(event.details().get("action")))
                    .forEach(event -> assertTrue(
                            failures.getOrDefault(Level.SERVICES.key(event.subject()), 0) >= RETRIES,
                            "repair of what is unconfirmed: " + event.subject()));
        }
    }

    private void run(SimDaemon daemon, String command, long id) throws IOException {
        world.require(daemon.host.equals(machine), "a local command runs elsewhere", daemon);
        RegistrySnapshot records = RegistrySnapshot.of(process.context.records().snapshot());
        boolean isRepair = Optional.ofNullable(records.actions().get(id))
                .flatMap(StoredRecord::record)
                .filter(action -> action.options().isRepair()
                        && action.order().counterpart().isEmpty())
                .isPresent();
        if (isRepair && begunRepairs.add(id)) {
            world.require(latestProbes.get(daemon.key()).contains(true), "repair without evidence", daemon);
            world.repairBegins(daemon, process, records.actions().get(id).revision());
        }
        world.run(daemon, command, machine);
    }
}
