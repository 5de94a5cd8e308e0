package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Injects faults that last for minutes. If no write completes for two minutes, and a running node has a receiver, that receiver must have an open
 * critical alert.
 */
final class LastingFaults {

    private static final long STALL_NANOS = 120 * SECOND;

    private enum NodeFault {
        NONE,
        DISK_FULL,
        DISK_HANG,
        DISK_ERROR,
        STOP,
        CRASH,
        PAUSE,
        PARTITION
    }

    private enum StorageFault {
        NONE,
        DOWN,
        HANG,
        LARGE_WRITES_FAIL
    }

    private final AlertWorld world;
    private final Simulation simulation;
    private final LocalCluster cluster;
    private final SplittableRandom random;
    private long lastWriteNanos;

    /** Whether the writes have stalled while all nodes had a quorum. */
    boolean hasStalledWithQuorum;

    LastingFaults(long seed, Trace.Detail detail) {
        world = new AlertWorld(seed, detail);
        simulation = world.simulation;
        cluster = simulation.cluster;
        random = world.random;
    }

    static boolean suits(Plan plan) {
        return plan.protocol() == Protocol.VERSION;
    }

    void run() {
        simulation.run(this::injectAndWatch, () -> {});
    }

    private void injectAndWatch() {
        cluster.run(Duration.ofSeconds(20));
        boolean failsOnlyDisks = random.nextBoolean();
        for (SimHost host : simulation.running()) {
            boolean isSpared = host.raft().role() == RaftRole.LEADER && random.nextInt(4) > 0;
            NodeFault fault = failsOnlyDisks
                    ? Plan.any(random, NodeFault.DISK_FULL, NodeFault.DISK_HANG)
                    : Plan.any(random, NodeFault.values());
            inject(host, isSpared ? NodeFault.NONE : fault);
        }
        inject(Plan.any(random, StorageFault.values()));
        lastWriteNanos = cluster.nanos();
        for (int second = 0; second < 170; second += 2) {
            write();
            cluster.run(Duration.ofSeconds(2));
            if (cluster.nanos() - lastWriteNanos >= STALL_NANOS) {
                requireAlert();
                return;
            }
        }
    }

    private void inject(SimHost host, NodeFault fault) {
        simulation.trace.print("FAULT", fault + " of " + host);
        long forever = 1_000 * SECOND;
        switch (fault) {
            case NONE -> {}
            case DISK_FULL -> ((SimDisk) host.disk).limit(0);
            case DISK_HANG -> host.diskBusyUntil = cluster.nanos() + forever;
            case DISK_ERROR -> ((SimDisk) host.disk).failAfter(0);
            case STOP -> simulation.faults.stop(host, forever);
            case CRASH -> simulation.faults.end(host, random.nextBoolean());
            case PAUSE -> host.frozen = true;
            case PARTITION ->
                simulation.running().stream()
                        .filter(other -> other != host)
                        .forEach(other -> cluster.network.cut(host.number(), other.number()));
        }
    }

    private void inject(StorageFault fault) {
        simulation.trace.print("FAULT", fault + " of the database or tie-breaker");
        Stream.<SimStorage>concat(cluster.database.stream(), cluster.witness.stream())
                .forEach(storage -> {
                    storage.isUnavailable = fault == StorageFault.DOWN;
                    storage.hangsUntilNanos = fault == StorageFault.HANG ? cluster.nanos() + 1_000 * SECOND : 0;
                });
        cluster.database.ifPresent(database -> database.rejectsLargeWrites = fault == StorageFault.LARGE_WRITES_FAIL);
    }

    /** The value is random, so that it needs blocks in a compressed log. */
    private void write() {
        byte[] value = new byte[3_000];
        random.nextBytes(value);
        var command = new Command.Write(new KvWrite.Set("probe", KvValue.of(value), 0));
        for (SimHost host : awake()) {
            simulation.process(host).context.store().submit(command, Duration.ofSeconds(2), outcome -> {
                if (outcome.isDone()) {
                    lastWriteNanos = cluster.nanos();
                }
            });
        }
    }

    private List<SimHost> awake() {
        return simulation.running().stream().filter(host -> !host.frozen).toList();
    }

    private void requireAlert() {
        if (awake().stream().noneMatch(world::hasReceiver)) {
            return;
        }
        List<Alert> direct = world.inbox.notices.stream()
                .flatMap(notice -> notice.transitions().stream())
                .filter(alert -> alert.report().key().code() == ProblemCode.NO_QUORUM)
                .toList();
        assertTrue(
                direct.stream()
                        .anyMatch(alert -> world.inbox.openDirect.containsKey(alert.id())
                                && alert.report().severity() == Severity.CRITICAL),
                "writes have stalled for two minutes without an alert");
        hasStalledWithQuorum = awake().stream().allMatch(host -> host.raft().quorum());
    }
}
