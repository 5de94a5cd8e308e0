package io.arewealive.core.packages;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.simulation.SimProcess;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the simulated servers, scripts and stop supervisors of a package on the nodes of the cluster simulator, with their real log. */
public final class SimPackages {
    public static final long TICK = SimCluster.TICK;
    private static final Map<String, String> VARIABLES =
            Map.of("start_timeout", "2", "stop_timeout", "2", "timeout", "1", "restarts", "5");

    private final SimCluster world;
    private final Map<NodeId, SimHost> hosts = new HashMap<>();
    private final Map<SimHost, SimProcess> processes = new LinkedHashMap<>();

    public SimPackages(long seed) {
        world = new SimCluster(seed, SimCluster.Fence.NONE, 0);
    }

    public void add(SimProcess process) {
        SimHost host = hosts.computeIfAbsent(process.host.id, id -> world.add(process.host.self.name(), id));
        host.killServer();
        host.incarnations.add(process.context.incarnation());
        processes.put(host, process);
        host.server = Optional.of(new SimServer(host) {
            @Override
            PackagesSnapshot read() {
                PackagesSnapshot known = PackageController.snapshot(process.context);
                if (known.definitions().isEmpty() && process.host.snapshot().joined()) {
                    var operations = new PackageOperations(known.records(), known.status(), known.wall());
                    send(operations.define(SimCluster.NAME, VARIABLES).firstTransaction(), outcome -> {});
                }
                return known;
            }

            @Override
            void send(Command command, Consumer<Outcome> then) {
                process.context.store().submit(command, Duration.ofSeconds(3), then);
            }
        });
    }

    public void tick() {
        world.now += TICK;
        processes.forEach((host, process) -> {
            if (!process.isRunning() && host.server.isPresent()) {
                Runnable end = process.host.isOff ? host::powerOff : host::killServer;
                end.run();
            } else if (process.host.frozen) {
                host.pauseServer(1);
            }
            host.tick();
        });
    }

    public boolean isRunning() {
        return !world.running().isEmpty();
    }
}
