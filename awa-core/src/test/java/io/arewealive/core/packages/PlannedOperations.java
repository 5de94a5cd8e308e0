package io.arewealive.core.packages;

import io.arewealive.core.packages.records.Definitions;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;

/**
 * Subjects a {@link SimCluster} to what an operator does on purpose, always with a quorum. That must cause no fence, no alert, no stop by
 * force, and no pause beyond a stop and a start. An upgrade is a rolling restart here, because all servers run the same code. Only a start that
 * fails may raise alerts.
 */
final class PlannedOperations {
    /** From the end of a stop to the beginning of the next start: an election and its writes, some of which are lost. */
    private static final long MAX_PAUSE = 10 * SimCluster.SECOND;

    final SimCluster cluster;
    private final SplittableRandom random;
    private long lastRunning;

    PlannedOperations(long seed) {
        List<SimCluster.Fence> fences = List.of(SimCluster.Fence.values());
        cluster = new SimCluster(seed, fences.get(Math.floorMod(seed, fences.size())));
        random = cluster.random.split();
        cluster.supportKeeping();
        cluster.hosts.forEach(host -> host.unitStopSeconds = 1);
        cluster.define(Map.of("start_timeout", "20", "stop_timeout", "100"));
        PackageDefinition restricted = Definitions.restricted(cluster.view().definition(), List.of("n1", "n2", "n3"));
        cluster.operate(operations -> new Change(PackageRecords.DEFINITIONS.writeAt(
                cluster.records().revision(PackageRecords.DEFINITIONS, SimCluster.NAME), SimCluster.NAME, restricted)));
        cluster.run(20);
        lastRunning = cluster.now;
    }

    void run() {
        for (int step = 0; step < 10; step++) {
            SimHost host = random.nextBoolean() ? holder() : anyHost();
            switch (random.nextInt(11)) {
                case 0 -> cluster.change(PackageChange.move(SimCluster.NAME, anyHost().name));
                case 1 -> cluster.change(PackageChange.unbind(SimCluster.NAME));
                case 2 -> restart(host, 0);
                case 3 -> restart(host, 30);
                case 4 -> upgrade();
                case 5 -> {
                    commandAfter(random.nextInt(10));
                    restart(host, 0);
                }
                case 6 -> restartAndKeep();
                case 7 -> stopSlowly();
                case 8 -> drainToFailingNodes();
                case 9 -> rename(host);
                default -> {
                    host.isInMaintenance = true;
                    pass(random.nextInt(20));
                    restart(host, 30);
                    host.isInMaintenance = false;
                }
            }
            pass(20);
        }
    }

    SimHost holder() {
        return cluster.running().stream().findFirst().orElseGet(this::anyHost);
    }

    private SimHost anyHost() {
        return cluster.hosts.get(random.nextInt(cluster.hosts.size()));
    }

    /** Any command begins a new round of probes. */
    void commandAfter(int ticks) {
        cluster.after(ticks * SimCluster.TICK, () -> cluster.change(PackageChange.run(SimCluster.NAME)));
    }

    private void stopSlowly() {
        SimHost host = holder();
        host.unitStopSeconds = 110L + random.nextInt(60);
        if (random.nextBoolean()) {
            restart(host, 30);
        } else {
            host.isInMaintenance = true;
            pass((int) host.unitStopSeconds + 10);
            host.isInMaintenance = false;
        }
        host.unitStopSeconds = 1;
    }

    private void drainToFailingNodes() {
        SimHost home = holder();
        List<SimHost> others =
                cluster.hosts.stream().filter(host -> host != home).toList();
        others.forEach(host -> host.behaviors.put(SimHost.Word.START, SimHost.Behavior.FAIL));
        home.isInMaintenance = true;
        cluster.run(70);
        cluster.checks.require(
                cluster.running().equals(List.of(home))
                        && cluster.shown().state().isRunning(),
                "no return to " + home);
        cluster.alerts.clear();
        lastRunning = cluster.now;
        pass(70);
        home.isInMaintenance = false;
        others.forEach(host -> host.behaviors.clear());
        others.forEach(host -> restart(host, 0));
    }

    private void rename(SimHost host) {
        pass(20); // a bound package may be on its way back
        OptionalLong token = cluster.shown().token();
        host.name += "x";
        pass(10);
        cluster.checks.require(cluster.shown().token().equals(token), "restart after a rename");
    }

    private void restartAndKeep() {
        if (cluster.shown().state() == PackageState.RUNNING && cluster.keepRunning(600)) {
            pass(2);
            SimHost host = holder();
            host.server.orElseThrow().close();
            pass(30);
            host.startServer();
            pass(15);
            cluster.beginMaintenance(0);
        }
    }

    void upgrade() {
        cluster.isInMaintenance = true;
        cluster.hosts.forEach(host -> restart(host, 0));
        cluster.isInMaintenance = false;
    }

    /** @param offSeconds how long the host is off; 0 to restart only its server */
    void restart(SimHost host, int offSeconds) {
        close(host);
        if (offSeconds > 0) {
            host.powerOff();
            pass(offSeconds);
        }
        host.startServer();
        pass(10);
    }

    void close(SimHost host) {
        host.server.orElseThrow().close();
        for (int second = 0; second < 60 + host.unitStopSeconds && host.server.isPresent(); second++) {
            pass(1);
        }
        cluster.checks.require(host.server.isEmpty() && !host.programRuns, "forced stop on " + host);
    }

    void pass(int seconds) {
        for (long end = cluster.now + seconds * SimCluster.SECOND; cluster.now < end; ) {
            cluster.tick();
            lastRunning = cluster.running().isEmpty() ? lastRunning : cluster.now;
            cluster.checks.require(cluster.now - lastRunning <= MAX_PAUSE, "long pause");
            cluster.checks.require(cluster.checks.fences.isEmpty(), "fence");
            cluster.checks.require(cluster.alerts.isEmpty(), "alert");
        }
    }
}
