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
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.kv.KvChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks after each step what must never happen. */
final class Safety {

    /** The state of the node that has applied the most in each epoch. */
    final Map<Epoch, RaftView> furthest = new HashMap<>();

    /** The latest revision of the store that any node has applied in each epoch. */
    final Map<Epoch, Long> revisions = new HashMap<>();

    private final Simulation simulation;
    private final Map<Object, Object> agreed = new HashMap<>();
    private final Set<Object> applied = new HashSet<>();
    private final Set<Object> requests = new HashSet<>();
    private long lastStepNanos;
    private int immediateSteps;

    Safety(Simulation simulation) {
        this.simulation = simulation;
    }

    void step(SimHost host, List<Effect> effects) {
        immediateSteps = lastStepNanos == simulation.cluster.nanos() ? immediateSteps + 1 : 0;
        lastStepNanos = simulation.cluster.nanos();
        assertTrue(immediateSteps < 500, () -> "busy loop on " + host);
        assertFalse(
                host.outdated && !simulation.cluster.hasLostCommits(),
                () -> host + " is wrongly excluded as an older copy");
        RaftView raft = host.raft();
        furthest.merge(host.epoch, raft, (one, other) -> other.applied() > one.applied() ? other : one);
        simulation.trace.reached(
                "pair changes its voters with one node",
                raft.isAlone() && raft.membership().isJoint());

        checkDatabase(host);
        if (raft.role() == RaftRole.LEADER && host.snapshot().status().epoch() == host.epoch.number()) {
            agree("two leaders in a term", host, raft.term(), host);
            if (raft.isAlone() && !raft.membership().isJoint() && !simulation.cluster.hasDiverged) {
                checkAlone(host);
            }
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.KeysChanged changed) {
                changed.changes().forEach(change -> check(host, change));
            } else if (effect instanceof Effect.Send send) {
                checkNumber(host, send.message().withoutEpoch());
            }
        }
    }

    /** The late reply to a request of an earlier start would confirm one with the same number. */
    private void checkNumber(SimHost host, Message message) {
        if (message instanceof Message.ReadIndexRequest || message instanceof LeaseMessage.KeepAlive) {
            Object number = message instanceof LeaseMessage.KeepAlive keepAlive ? keepAlive.number() : message;
            assertTrue(requests.add(List.of(host, number)), "the number of a request is used twice");
        }
    }

    private void checkDatabase(SimHost host) {
        RaftView raft = host.raft();
        Membership voters = raft.membership();
        if (raft.role() == RaftRole.LEADER && voters.usesDatabase()) {
            simulation.trace.reached("leader that is no voter", voters.isOpen() && !voters.isVoter(host.id));
            simulation.trace.reached(
                    "voters continue without the database", raft.database().storedByVoters() > raft.commit());
            simulation.trace.reached(
                    "database stands in for a voter", raft.database().isNeeded() && !voters.has(QuorumRule.DATABASE));
            simulation.trace.reached("database enters or leaves the quorum", voters.has(QuorumRule.MAJORITY));
            simulation.trace.reached(
                    "database with a backlog",
                    raft.lastIndex()
                                            - simulation
                                                    .cluster
                                                    .database
                                                    .orElseThrow()
                                                    .copyOf(host.epoch)
                                                    .lastIndex()
                                    > 10
                            && !raft.database().isLate());
            simulation.trace.reached("package with a database", simulation.packages.isRunning());
            simulation.trace.reached("new epoch with the database", host.epoch.number() > 1);
        }
        assertFalse(
                raft.role() == RaftRole.HALTED && !host.diskFailed && !simulation.cluster.hasDiverged,
                "committed entries conflict");
        boolean needsNoEpoch = !simulation.cluster.hasLostCommits()
                && simulation.plan.reliesOnDatabase()
                && simulation.plan.quorum() == QuorumSetting.DATABASE;
        assertTrue(!needsNoEpoch || host.epoch.equals(Epoch.FIRST), "a needless new epoch");
    }

    private void checkAlone(SimHost host) {
        simulation.trace.reached("one of a pair decides alone", true);
        assertTrue(host.raft().lastIndex() >= furthest.get(host.epoch).applied(), "alone without all writes");
        assertTrue(simulation.cluster.witness.orElseThrow().hasConfirmed(host), "alone without a confirmed write");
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
        if (applied.add(List.of(host.epoch, change))) {
            revisions.merge(host.epoch, change.revision(), Math::max);
            simulation.leases.changed(host, change);
        }
    }

    private void agree(String violation, SimHost host, long position, Object value) {
        if (!simulation.cluster.hasDiverged) {
            assertEquals(
                    agreed.computeIfAbsent(List.of(violation, host.epoch, position), first -> value), value, violation);
        }
    }
}
