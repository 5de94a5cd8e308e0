package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.storage.log.SimDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Injects the faults of a plan. They overlap, and each lasts from milliseconds to many seconds. */
final class Faults {
    enum Kind {
        KILL,
        POWER_LOSS,
        POWER_LOSS_OF_ALL,
        STOP,
        PAUSE,
        RESIGN,
        BAD_ANSWERS,
        CUT,
        CUT_ONE_WAY,
        PARTITION,
        ISOLATION,
        CLOCK_JUMP,
        DISK_ERROR,
        DISK_FULL,
        DISK_HANG,
        SCALE_UP,
        REPLACE,
        REPLACE_MANY,
        DATABASE_CUT,
        DATABASE_HANG,
        DATABASE_RESTORE
    }

    boolean haveEnded;
    boolean hasRestored;
    boolean hasLostEpoch;
    boolean hasLostRecord;
    private final Simulation simulation;
    private final Set<SimHost> retired = new HashSet<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private final SplittableRandom random;
    private final LocalCluster cluster;
    private long maxClockMillis;
    private long isolatedUntilNanos;

    Faults(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random;
        this.cluster = simulation.cluster;
    }

    /** Returns when everything is repaired, except that some nodes may be down. */
    void inject() {
        simulation.leaseSwitches.start();
        cluster.network.lossPercent = random.nextInt(2) * random.nextInt(4);
        cluster.network.slowPercent = random.nextInt(3);
        storages().forEach(each -> each.faultPercent = random.nextInt(3) * random.nextInt(15));
        cluster.witness.ifPresent(each -> each.onChange = () -> {
            simulation.trace.print("tie-breaker", each.record.orElseThrow().text());
            injectSoon(4);
        });
        cluster.afterStep = cluster.afterStep.andThen((host, effects) -> {
            if (host.raft().membership().isJoint() && effects.stream().anyMatch(Effect.Persist.class::isInstance)) {
                injectSoon(6);
            }
        });
        for (int left = random.nextInt(1, 16); left > 0; left--) {
            cluster.run(Duration.ofMillis(random.nextInt(2 * simulation.plan.faultMillis())));
            simulation.clients.burst();
            cluster.run(Duration.ofMillis(random.nextInt(40)));
            injectOne();
        }
        cluster.run(Duration.ofMillis(random.nextInt(4_000)));
        cluster.run(Duration.ofNanos(Math.max(0, isolatedUntilNanos - cluster.nanos())));
        haveEnded = true;
        simulation.trace.print("faults", "end");
        cluster.network.lossPercent = 0;
        cluster.network.slowPercent = 0;
        storages().forEach(each -> each.faultPercent = 0);
        while (!repairs.isEmpty()) {
            repairs.remove(0).run();
        }
        cluster.clockMillis += maxClockMillis; // a job would wait for a clock that is set back
        cluster.hosts.values().forEach(host -> host.clockMillis = 0);
    }

    /** Faults are most revealing while the voters or the tie-breaker change. */
    private void injectSoon(int oneIn) {
        if (random.nextInt(oneIn) == 0 && cluster.hosts.size() < 60) {
            cluster.after(random.nextLong(12 * MILLI), this::injectOne);
        }
    }

    private void injectOne() {
        List<SimHost> running = simulation.running();
        if (haveEnded || running.isEmpty()) {
            return;
        }
        SimHost host = running.stream()
                .filter(each -> each.raft().role() == RaftRole.LEADER && random.nextInt(3) == 0)
                .findFirst()
                .orElse(simulation.any(running));
        List<SimHost> group = cluster.zoneOf(host)
                .filter(any -> random.nextBoolean())
                .map(simulation::runningIn)
                .orElseGet(() -> running.stream()
                        .filter(each -> each == host || random.nextInt(5) < 2)
                        .toList());
        long nanos = random.nextLong(Plan.any(random, 1, 3, 3, 12) * SECOND);
        Kind kind = simulation.any(simulation.plan.faults());
        simulation.trace.print("FAULT", kind + " of " + host + " or " + group + " for " + nanos / MILLI + " ms");
        switch (kind) {
            case KILL, POWER_LOSS -> restart(host, kind == Kind.POWER_LOSS, nanos);
            case POWER_LOSS_OF_ALL -> running.forEach(each -> restart(each, true, random.nextLong(nanos)));
            case STOP -> stop(host, nanos);
            case PAUSE -> pause(host, nanos);
            case RESIGN -> simulation.process(host).work.resign();
            case BAD_ANSWERS -> group.forEach(each -> spoilAnswers(simulation.process(each), nanos + 3 * SECOND));
            case CUT -> cut(List.of(host), group, true, nanos);
            case CUT_ONE_WAY -> cut(List.of(host), Plan.any(random, group, running), false, nanos);
            case PARTITION -> cut(group, running, true, nanos);
            case ISOLATION ->
                isolate(group, nanos + (cluster.database.isPresent() ? SimDatabase.TIMEOUT.toNanos() : 0));
            case CLOCK_JUMP -> jumpClocks(group, random.nextLong(-18_000_000, 18_000_000));
            case DISK_ERROR -> breakDisk(host, disk -> disk.failAfter(random.nextInt(12)), nanos);
            case DISK_FULL -> breakDisk(host, disk -> disk.limit(0), nanos);
            case DISK_HANG -> breakDisk(host, disk -> host.diskBusyUntil = cluster.nanos() + nanos, nanos);
            case SCALE_UP -> {
                if (cluster.hosts.size() - retired.size() < simulation.plan.size() + 2) {
                    simulation.add(Optional.empty());
                }
            }
            case REPLACE -> replace(host, nanos);
            case REPLACE_MANY -> group.forEach(each -> replace(each, random.nextLong(nanos)));
            case DATABASE_CUT -> cutDatabase(group, nanos);
            case DATABASE_HANG -> hangDatabase(nanos);
            case DATABASE_RESTORE -> restoreDatabase();
        }
    }

    private void repairAfter(long nanos, Runnable repair) {
        repairs.add(repair);
        cluster.after(nanos, () -> {
            if (repairs.remove(repair)) {
                repair.run();
            }
        });
    }

    /** The other nodes usually receive the exit proof of a killed process at once, but sometimes late or never. */
    void end(SimHost host, boolean losesPower) {
        simulation.trace.print(host, "ends");
        repairDisk(host);
        if (losesPower) {
            cluster.powerLoss(host.number());
            return;
        }
        cluster.kill(host.number());
        for (SimHost other : simulation.running()) {
            long delay = random.nextLong(Plan.any(random, 5, 40, 8_000, 1_000_000) * MILLI);
            simulation.process(other).work.processEnded(simulation.process(host).work.exitProof, delay);
        }
    }

    private void restart(SimHost host, boolean losesPower, long nanos) {
        end(host, losesPower);
        repairAfter(nanos + 20 * MILLI, () -> {
            if (stopped().contains(host) && (!haveEnded || random.nextBoolean())) {
                simulation.boot(host);
            }
        });
    }

    /** Returns the hosts that are down and still have their disks. */
    List<SimHost> stopped() {
        return cluster.hosts.values().stream()
                .filter(host -> !host.isUp() && !retired.contains(host))
                .toList();
    }

    /** A process that does not stop in time is killed. */
    void stop(SimHost host, long downNanos) {
        NodeProcess process = simulation.process(host);
        Runnable exit = () -> {
            if (process.isRunning()) {
                restart(host, false, downNanos);
            }
        };
        process.work.close();
        process.after(
                300 * MILLI,
                () -> process.request(cluster::leave, left -> {
                    cluster.database.ifPresent(table -> table.deregister(host));
                    exit.run();
                }));
        repairAfter((simulation.plan.quorum() == QuorumSetting.INSTANCES ? 3 : 5) * SECOND, exit);
    }

    private void replace(SimHost host, long nanos) {
        if (retired.add(host)) {
            if (random.nextBoolean()) {
                stop(host, 0);
            } else {
                end(host, random.nextBoolean());
            }
            repairAfter(nanos, () -> simulation.add(Optional.of(host).filter(previous -> !previous.isUp())));
        }
    }

    /** Ends processes for good, at about the same time. */
    void retire(List<SimHost> hosts, boolean isClean) {
        retired.addAll(hosts);
        long spread = Plan.any(random, 1, 100, 1_000) * MILLI;
        for (SimHost host : hosts) {
            if (isClean) {
                cluster.after(random.nextLong(spread), () -> stop(host, 0));
            } else {
                end(host, random.nextBoolean());
            }
        }
        cluster.runUntil(
                Duration.ofSeconds(7), "the stops", () -> hosts.stream().noneMatch(SimHost::isUp));
    }

    private void spoilAnswers(SimProcess process, long nanos) {
        process.answers = Plan.any(random, SimProcess.Answers.values());
        repairAfter(nanos, () -> process.answers = SimProcess.Answers.NORMAL);
    }

    private void pause(SimHost host, long nanos) {
        host.frozen = true;
        repairAfter(nanos, () -> {
            host.frozen = false;
            simulation.process(host).resumedNanos = cluster.nanos();
        });
    }

    /** The others get the time to form a cluster of their own. */
    void isolate(List<SimHost> side, long nanos) {
        cut(side, simulation.running(), true, nanos);
        cutDatabase(side, nanos);
        isolatedUntilNanos = cluster.database.isPresent() ? cluster.nanos() + nanos : 0;
    }

    private void cut(List<SimHost> side, List<SimHost> all, boolean bothWays, long nanos) {
        List<SimHost> others = all.stream().filter(host -> !side.contains(host)).toList();
        boolean isOutward = random.nextBoolean();
        if (bothWays || isOutward) {
            cutOneWay(side, others, nanos);
        }
        if (bothWays || !isOutward) {
            cutOneWay(others, side, nanos);
        }
    }

    private void cutOneWay(List<SimHost> from, List<SimHost> to, long nanos) {
        Consumer<BiConsumer<Integer, Integer>> forLinks = change -> cluster.network.together(() ->
                from.forEach(one -> to.forEach(other -> change.accept(one.number(), other.number()))));
        forLinks.accept(cluster.network::cutOneWay);
        repairAfter(nanos, () -> forLinks.accept(cluster.network::reconnect));
    }

    private void jumpClocks(List<SimHost> hosts, long millis) {
        hosts.forEach(host -> host.clockMillis = millis);
        maxClockMillis = Math.max(maxClockMillis, millis);
    }

    /** An operator restarts a node whose log has stopped. */
    private void breakDisk(SimHost host, Consumer<SimDisk> fault, long nanos) {
        fault.accept((SimDisk) host.disk);
        repairAfter(nanos, () -> {
            repairDisk(host);
            if (host.diskFailed) {
                restart(host, false, 0);
            }
        });
    }

    static void repairDisk(SimHost host) {
        ((SimDisk) host.disk).cancelFaults();
        ((SimDisk) host.disk).limit(Long.MAX_VALUE);
        host.diskBusyUntil = 0;
        host.syncAt = host.pendingWrites.isEmpty() ? host.syncAt : 0;
    }

    private void cutDatabase(List<SimHost> hosts, long nanos) {
        storages().forEach(each -> hosts.forEach(host -> each.cutOff.add(host.id)));
        repairAfter(nanos, () -> storages().forEach(each -> hosts.forEach(host -> each.cutOff.remove(host.id))));
    }

    /** Writes that already wait can arrive after the end of the faults. */
    private void hangDatabase(long nanos) {
        storages().forEach(each -> each.hangsUntilNanos = cluster.nanos() + nanos);
        repairAfter(nanos, () -> storages().forEach(each -> each.hangsUntilNanos = 0));
    }

    /** The tie-breaker goes back only if both nodes have seen its record, because nothing could detect that otherwise. */
    private void restoreDatabase() {
        hasRestored = storages().findAny().isPresent();
        simulation.trace.reached("database restored", hasRestored);
        cluster.database.ifPresent(each -> each.hasLostCommits |= each.head().isPresent());
        hasLostEpoch |=
                cluster.hasLostCommits() && !simulation.plan.reliesOnDatabase(); // majorities never ask the database

        hasLostEpoch |= cluster.database.filter(SimStorage::restoreBackup).isPresent();
        hasLostRecord |= cluster.witness
                .filter(each -> each.record.stream()
                        .flatMap(record -> record.starts().keySet().stream())
                        .allMatch(node -> cluster.hosts.get(node).seenRecord.equals(each.record)))
                .filter(SimStorage::restoreBackup)
                .isPresent();
    }

    private Stream<SimStorage> storages() {
        return Stream.concat(cluster.database.stream(), cluster.witness.stream());
    }
}
