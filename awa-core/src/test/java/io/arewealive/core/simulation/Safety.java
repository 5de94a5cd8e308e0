package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.failover.schedule.JobDecision;
import io.arewealive.kv.KvChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Checks after each step what must never happen. */
final class Safety {
    /** When each kind of exclusive work has last begun or been renewed. */
    final Map<String, Long> workedNanos = new HashMap<>();

    /** The state of the node that has applied the most in each epoch. */
    final Map<Epoch, RaftView> furthest = new HashMap<>();

    private final Simulation simulation;
    private final Map<Object, Object> agreed = new HashMap<>();
    private final Map<Long, Holder> holders = new TreeMap<>();
    private final Map<Object, Integer> nextAttempts = new HashMap<>();
    private long lastStepNanos;
    private int immediateSteps;

    private record Holder(SimProcess process, Epoch epoch, String name, long token, BooleanSupplier works) {
        boolean isWorking() {
            return process.isRunning() && works.getAsBoolean();
        }
    }

    Safety(Simulation simulation) {
        this.simulation = simulation;
    }

    void step(SimHost host, List<Effect> effects) {
        immediateSteps = lastStepNanos == simulation.cluster.nanos() ? immediateSteps + 1 : 0;
        lastStepNanos = simulation.cluster.nanos();
        assertTrue(immediateSteps < 500, () -> "busy loop on " + host);
        assertFalse(
                host.outdated && !simulation.cluster.mayHaveDiverged(),
                () -> host + " is wrongly excluded as an older copy");
        RaftView raft = host.raft();
        furthest.merge(host.epoch, raft, (one, other) -> other.applied() > one.applied() ? other : one);
        simulation.trace.reached(
                "pair changes its voters with one node",
                raft.isAlone() && raft.membership().isJoint());
        if (simulation.cluster.mayHaveDiverged()) {
            return;
        }
        checkDatabase(host);
        if (raft.role() == RaftRole.LEADER && host.snapshot().status().epoch() == host.epoch.number()) {
            agree("two leaders in a term", host, raft.term(), host);
            if (raft.isAlone() && !raft.membership().isJoint()) {
                checkAlone(host);
            }
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.KeysChanged changed) {
                changed.changes().forEach(change -> check(host, change));
            }
        }
    }

    private void checkDatabase(SimHost host) {
        RaftView raft = host.raft();
        Membership voters = raft.membership();
        if (raft.role() == RaftRole.LEADER && voters.usesDatabase()) {
            simulation.trace.reached("leader that is no voter", voters.isOpen() && !voters.isVoter(host.id));
            simulation.trace.reached(
                    "voters continue without the database",
                    raft.database().isLate() && !raft.database().isNeeded());
            simulation.trace.reached(
                    "database stands in for a voter", raft.database().isNeeded() && !voters.has(QuorumRule.DATABASE));
            simulation.trace.reached("database enters or leaves the quorum", voters.has(QuorumRule.MAJORITY));
            simulation.trace.reached("new epoch with the database", host.epoch.number() > 1);
        }
        assertFalse(raft.role() == RaftRole.HALTED && !host.diskFailed, "committed entries conflict");
        boolean needsNoEpoch = simulation.plan.reliesOnDatabase() && simulation.plan.quorum() == QuorumSetting.DATABASE;
        assertTrue(!needsNoEpoch || host.epoch.equals(Epoch.FIRST), "a needless new epoch");
    }

    private void checkAlone(SimHost host) {
        simulation.trace.reached("one of a pair decides alone", true);
        assertTrue(host.raft().lastIndex() >= furthest.get(host.epoch).applied(), "alone without all writes");
        simulation
                .cluster
                .witness
                .orElseThrow()
                .record
                .filter(record -> record.epoch().equals(host.epoch) && !simulation.faults.hasLostRecord)
                .ifPresent(record -> assertEquals(Optional.of(host.id), record.alone(), "alone against the record"));
    }

    private void check(SimHost host, KvChange change) {
        agree("different changes at one revision", host, change.revision(), change);
        Holder holder = change.value().isEmpty() ? holders.get(change.lease()) : null;
        assertFalse(holder != null && holder.isWorking(), () -> "a lease ends before its work: " + change.key());
    }

    private void agree(String violation, SimHost host, long position, Object value) {
        assertEquals(
                agreed.computeIfAbsent(List.of(violation, host.epoch, position), first -> value), value, violation);
    }

    /** Reports that a process has acquired or renewed the right to exclusive work. */
    void begins(SimProcess process, String name, long token, BooleanSupplier works) {
        workedNanos.put(name, simulation.cluster.nanos());
        if (simulation.faults.hasLostEpoch || simulation.cluster.mayHaveDiverged()) {
            holders.clear(); // an exception in docs/guarantees.md
            return;
        }
        Holder before = holders.put(token, new Holder(process, process.host.epoch, name, token, works));
        assertTrue(before == null || before.process().equals(process), "a token is given out twice");
        if (before == null) {
            simulation.trace.print(process.host, "begins " + name + " with token " + token);
        }
        // Otherwise a cluster that is cut off as a whole works beside its successor.
        boolean isFenced = simulation.plan.discovery() == Plan.Discovery.RECOVERING && !simulation.faults.hasRestored;
        for (Holder other : holders.values()) {
            if (other.name().equals(name)
                    && other.token() != token
                    && (isFenced
                            || (simulation.plan.reliesOnDatabase()
                                    && other.epoch().equals(process.host.epoch))
                            || Math.abs(other.token() - token) < 1_000)) {
                assertFalse(other.isWorking(), () -> name + " runs twice: also on " + other.process().host);
                assertTrue(other.token() < token, () -> "the token of " + name + " decreases");
            }
        }
    }

    void runs(SimHost host, JobDecision.Begin run, boolean mayRerun) {
        Integer next =
                nextAttempts.put(List.of(host.epoch, run.due()), mayRerun ? run.attempt() + 1 : Integer.MAX_VALUE);
        assertTrue(
                next == null || run.attempt() >= next || simulation.cluster.mayHaveDiverged(), "a due time runs twice");
        simulation.trace.reached("lost run repeated", run.attempt() > 1);
    }
}
