package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Checks that leaders, runs and holders of locks work one at a time, and only while their lease lasts. */
final class ExclusiveWork {
    /** When each kind of work has last begun or been renewed. */
    final Map<String, Long> workedNanos = new HashMap<>();

    final Map<NodeId, Long> workedNanosByNode = new HashMap<>();

    private final World world;
    private final Map<Long, Holder> holders = new TreeMap<>();
    private final Map<DueTime, Run> runs = new HashMap<>();

    private record Holder(SimProcess process, Epoch epoch, String name, long token, BooleanSupplier works) {
        boolean isWorking() {
            return process.isRunning() && works.getAsBoolean();
        }
    }

    private record DueTime(String job, Instant time) {}

    /** @param nextAttempt the lowest number with which this due time may run again */
    private record Run(Epoch epoch, int nextAttempt) {}

    ExclusiveWork(World world) {
        this.world = world;
    }

    /** Reports that a process has acquired or renewed the right to work. */
    void begins(SimProcess process, String name, long token, BooleanSupplier works) {
        workedNanos.put(name, world.cluster.nanos());
        workedNanosByNode.put(process.host.id, world.cluster.nanos());
        var holder = new Holder(process, process.host.epoch, name, token, works);
        Holder before = holders.put(token, holder);
        assertTrue(
                before == null || before.process().equals(process) || !world.areTokensUnique(),
                "a token is given out twice");
        if (before == null) {
            world.trace.print(process.host, "begins " + name + " with token " + token);
        }
        checkLease(holder);
        for (Holder other : holders.values()) {
            if (other.name().equals(name)
                    && other.token() != token
                    && world.areExclusive(other.epoch(), holder.epoch())) {
                assertFalse(other.isWorking(), () -> name + " runs twice: also on " + other.process().host);
                assertTrue(other.token() < token, () -> "the token of " + name + " decreases");
            }
        }
    }

    /** Requires that the store grants the lease of all work in progress, whether or not another node is waiting for it. */
    void checkLeases() {
        holders.values().forEach(this::checkLease);
    }

    private void checkLease(Holder holder) {
        if (holder.isWorking()) {
            reliesOn(holder.token(), world.cluster.nanos());
        }
    }

    /** Reports until when a holder will work without a further renewal. */
    void reliesOn(long token, long untilNanos) {
        assertTrue(
                untilNanos <= world.grantedUntilNanos(token),
                () -> "a lease ends before its work: the holder of " + token + " relies on more than was granted");
    }

    void leaseEnded(long token, Epoch epoch) {
        Holder holder = holders.get(token);
        assertFalse(
                holder != null && holder.isWorking() && world.areExclusive(holder.epoch(), epoch),
                () -> "a lease ends before its work: " + holder.name());
    }

    void runs(SimHost host, JobDecision.Begin run, boolean mayRepeat) {
        Run before = runs.put(
                new DueTime(run.name(), run.due()),
                new Run(host.epoch, mayRepeat ? run.attempt() + 1 : Integer.MAX_VALUE));
        assertTrue(
                before == null
                        || run.attempt() >= before.nextAttempt()
                        || !world.shareDueTimes(before.epoch(), host.epoch),
                "a due time runs twice");
        world.trace.reached("run repeated", run.attempt() > 1);
    }
}
