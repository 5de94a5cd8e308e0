package io.arewealive.core.packages;

import static io.arewealive.core.packages.SimCluster.NAME;
import static io.arewealive.core.packages.SimCluster.SECOND;

import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Subjects a {@link SimCluster} to the faults and commands that one seed chooses. After the last fault the package must run on exactly one
 * host again. An operator helps only if a node was replaced.
 */
final class PackageSimulation {
    private static final long FAULT_PERIOD = 120 * SECOND;
    private static final int MAX_FAULT_SECONDS = 40;
    private static final int MAX_RECOVERY_SECONDS = 150;
    private static final List<SimCluster.Fence> FENCES = List.of(SimCluster.Fence.values());

    final SimCluster cluster;
    private final SplittableRandom random;

    /** Whether the faults hit servers that restart while their package keeps running. */
    boolean keepsRunning;

    PackageSimulation(long seed) {
        this(seed, FENCES.get(Math.floorMod(seed, FENCES.size())));
    }

    PackageSimulation(long seed, SimCluster.Fence fence) {
        this.cluster = new SimCluster(seed, fence);
        this.random = cluster.random.split();
    }

    void run() {
        cluster.run(1);
        if (random.nextInt(4) == 0) {
            anyHost().startByHand();
        }
        define();
        while (cluster.now < FAULT_PERIOD) {
            cluster.run(1 + random.nextInt(16));
            SimHost victim = cluster.running().stream()
                    .filter(host -> !host.isRetired && random.nextInt(4) > 0)
                    .findFirst()
                    .orElseGet(this::anyHost);
            if (keepsRunning) {
                restartAndKeep(victim);
            }
            do {
                switch (random.nextInt(5)) {
                    case 0 -> breakScript(victim);
                    case 1 -> operate(victim);
                    case 2 -> {
                        breakScript(victim);
                        injectFault(victim);
                    }
                    default -> injectFault(victim);
                }
                cluster.tick();
            } while (random.nextInt(3) == 0);
            cluster.members().stream().filter(any -> random.nextInt(4) == 0).forEach(SimHost::startServer);
        }
        recover();
    }

    private void restartAndKeep(SimHost victim) {
        cluster.supportKeeping();
        if (cluster.keepRunning(anySeconds() + 3)) {
            cluster.run(1);
            victim.server.ifPresent(SimServer::close);
            cluster.after(anySeconds() * SECOND, victim::startServer);
            for (int ticks = random.nextInt(40); ticks > 0; ticks--) {
                cluster.tick();
            }
        }
    }

    private void define() {
        cluster.define(Map.of(
                "restarts",
                Integer.toString(random.nextInt(2)),
                "quorum_loss",
                random.nextInt(4) == 0 && cluster.fence != SimCluster.Fence.WATCHDOG && !cluster.hasFallback
                        ? "freeze"
                        : "stop"));
    }

    private SimHost anyHost() {
        return cluster.members().get(random.nextInt(3));
    }

    private long anySeconds() {
        return 1L + random.nextInt(random.nextBoolean() ? 6 : MAX_FAULT_SECONDS);
    }

    private void breakScript(SimHost victim) {
        List<SimHost.Word> words = List.of(SimHost.Word.values());
        SimHost.Word word = words.get(random.nextInt(words.size()));
        for (SimHost host : word == SimHost.Word.FENCE ? cluster.members() : List.of(victim)) {
            host.log("has a broken " + word);
            host.behaviors.put(word, random.nextBoolean() ? SimHost.Behavior.FAIL : SimHost.Behavior.HANG);
            cluster.after((1 + random.nextInt(MAX_FAULT_SECONDS)) * SECOND, () -> host.behaviors.remove(word));
        }
    }

    private void injectFault(SimHost victim) {
        switch (random.nextInt(11)) {
            case 0, 1 -> victim.killServer();
            case 2 -> victim.killServerAndSupervisor();
            case 3 -> victim.powerOff();
            case 4 -> victim.freeze(anySeconds());
            case 5 -> victim.pauseServer(anySeconds());
            case 6, 7 -> victim.cut(anySeconds());
            case 9 -> { // a stop that fails for longer than the partition lasts
                victim.cut(anySeconds());
                victim.behaviors.put(SimHost.Word.STOP, SimHost.Behavior.FAIL);
                cluster.after(2 * anySeconds() * SECOND, () -> victim.behaviors.remove(SimHost.Word.STOP));
            }
            case 8 -> {
                victim.log("is mute");
                victim.isMute = true;
                cluster.after(anySeconds() * SECOND, () -> victim.isMute = false);
            }
            default -> {
                victim.log("program crashes");
                victim.programRuns = false;
            }
        }
        cluster.after(anySeconds() * SECOND, victim::startServer);
    }

    private void operate(SimHost victim) {
        if (!cluster.hasQuorum()) {
            return;
        }
        switch (random.nextInt(9)) {
            case 0 -> cluster.change(PackageChange.move(NAME, anyHost().name));
            case 1 -> cluster.change(PackageChange.ban(NAME, victim.name, Duration.ofSeconds(anySeconds())));
            case 2 -> {
                cluster.change(PackageChange.stop(NAME));
                cluster.after(anySeconds() * SECOND, this::createAgain);
            }
            case 3, 4 -> maintain();
            case 5 -> define();
            case 6 -> force();
            case 7 -> victim.name += "x";
            default -> {
                victim.cut(MAX_FAULT_SECONDS);
                cluster.run(2);
                if (!victim.isRetired) {
                    cluster.replace(victim);
                }
            }
        }
    }

    private void createAgain() {
        if (cluster.change(PackageChange.delete(NAME))) {
            define();
        }
        cluster.change(PackageChange.run(NAME));
    }

    /** The operator starts the program by hand only if all servers know of the maintenance, and it runs nowhere else. */
    private void maintain() {
        long since = cluster.now;
        cluster.beginMaintenance(5 + random.nextInt(20));
        cluster.after(4 * SECOND, () -> {
            if (cluster.hosts.stream().allMatch(host -> host.isInContactSince(since))
                    && cluster.view().isInMaintenance()) {
                cluster.hosts.forEach(host -> host.programRuns = false);
                anyHost().startByHand();
            }
        });
    }

    /** The operator first makes sure that it runs nowhere, as the manual demands. */
    private void force() {
        if (cluster.view().obstacle().isPresent()) {
            cluster.hosts.stream().filter(host -> !host.isInContact()).forEach(SimHost::powerOff);
            cluster.hosts.forEach(host -> host.programRuns = false);
            cluster.checks.require(
                    cluster.change(PackageChange.move(NAME, anyHost().name).forced(true)),
                    "no way out: a forced move is rejected");
        }
    }

    private void recover() {
        cluster.run(MAX_FAULT_SECONDS);
        cluster.log("the faults have ended");
        cluster.members().forEach(SimHost::startServer);
        cluster.run(5);
        cluster.change(PackageChange.run(NAME));
        for (int second = 0; second < MAX_RECOVERY_SECONDS && !isHealthy(); second++) {
            cluster.members().forEach(SimHost::startServer);
            if (cluster.view()
                    .obstacle()
                    .filter(each -> cluster.view().row(each.node()).isEmpty())
                    .isPresent()) {
                force();
            }
            cluster.run(1);
        }
        cluster.checks.require(isHealthy(), "no recovery: " + cluster.shown());
    }

    private boolean isHealthy() {
        List<String> nodes = cluster.running().stream()
                .filter(host -> !host.isRetired)
                .map(host -> host.name)
                .toList();
        return cluster.shown().state() == PackageState.RUNNING
                && nodes.equals(cluster.shown().node().stream().toList());
    }
}
