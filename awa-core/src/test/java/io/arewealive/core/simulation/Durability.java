package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks each vote, election and commit against what the disks and the database hold. An entry that is committed without a quorum is lost only if
 * the right nodes fail next, which a run rarely tries.
 */
final class Durability {
    private final Simulation simulation;
    private final Map<Epoch, History> histories = new HashMap<>();
    private final Map<SimHost, Observation> previous = new HashMap<>();

    /** Whether a node has taken over while the database lacked what it had confirmed. */
    private boolean isTakenOverAfterLoss;

    private int repairedRestores;

    private record Observation(NodeMachine machine, Epoch epoch, RaftView raft) {}

    /** The state of one epoch. */
    private static final class History {
        private final Map<NodeId, StoredCopy> copies = new HashMap<>();
        private long commit;
        private long commitTerm;
        private long commitInDatabase;
        private long leaderTerm;
    }

    Durability(Simulation simulation) {
        this.simulation = simulation;
    }

    void step(SimHost host, List<Effect> effects) {
        NodeMachine machine = host.machine.orElseThrow();
        RaftView raft = machine.raft();
        Observation last = previous.put(host, new Observation(machine, machine.epoch(), raft));
        if (!machine.epoch().equals(host.epoch)) {
            return; // its disk is being replaced
        }
        RaftView before =
                last != null && last.machine() == machine && last.epoch().equals(host.epoch) ? last.raft() : raft;
        History history = histories.computeIfAbsent(host.epoch, first -> new History());
        history.copies.put(host.id, host.stored);
        simulation.cluster.database.ifPresent(
                database -> history.copies.put(Membership.DATABASE, database.copyOf(host.epoch)));
        effects.forEach(effect -> checkReply(host, effect));
        if (isLeader(raft) && (!isLeader(before) || before.term() != raft.term())) {
            elected(host, history);
        }
        if (history.commit == 0 && raft.commit() > 0) {
            began(host, history);
        }
        // In the step of its election, a node may also have learned of an earlier commit.
        if (raft.commit() > history.commit || (isLeader(before) && isLeader(raft) && raft.commit() > before.commit())) {
            committed(host, before, history);
        }
        if (isLeader(raft)) {
            leads(host, history);
        }
    }

    private static boolean isLeader(RaftView raft) {
        return raft.role() == RaftRole.LEADER;
    }

    private static void checkReply(SimHost host, Effect effect) {
        if (effect instanceof Effect.Send send && send.message().withoutEpoch() instanceof Message.Raft raft) {
            if (raft.message() instanceof RaftMessage.VoteReply vote && vote.granted()) {
                assertTrue(host.stored.hasVoted(vote.term(), send.to()), "a vote is sent before it is stored");
            } else if (raft.message() instanceof RaftMessage.AppendReply reply) {
                assertTrue(
                        reply.matched() <= host.stored.lastIndex() && reply.term() <= host.stored.term(),
                        "entries are confirmed before they are stored");
            }
        }
    }

    private void elected(SimHost host, History history) {
        RaftView raft = host.raft();
        isTakenOverAfterLoss |= lacksConfirmed();
        Predicate<StoredCopy> hasVoted = copy -> copy.hasVoted(raft.term(), host.id);
        assertTrue(hasQuorum(raft.deciders(), history, hasVoted), "a leader without the stored votes of a quorum");
        assertTrue(
                !raft.membership().usesDatabase() || satisfies(history, Membership.DATABASE, hasVoted),
                "a leader without the stored vote of the database");
        // A restored database has also forgotten its term, so it can elect a leader in an earlier one.
        if (raft.term() > history.leaderTerm || lacksConfirmed()) {
            history.leaderTerm = Math.max(history.leaderTerm, raft.term());
            require(host.stored.holds(history.commit, history.commitTerm), "a leader lacks committed entries");
        }
    }

    private void began(SimHost host, History history) {
        isTakenOverAfterLoss |= lacksConfirmed();
        history.commit = host.stored.snapshotIndex();

        histories.forEach((epoch, earlier) -> require(
                !simulation.plan.reliesOnDatabase()
                        || epoch.number() + 1 != host.epoch.number()
                        || history.commit > earlier.commitInDatabase,
                "a new epoch lacks committed entries of the database"));
    }

    /** A leader commits only entries of its own term. In the same step it may have changed the voters, or resigned. */
    private void committed(SimHost host, RaftView before, History history) {
        RaftView raft = host.raft();
        long term = isLeader(before) ? before.term() : raft.term();
        Predicate<StoredCopy> holds = copy -> copy.holds(raft.commit(), term);
        isTakenOverAfterLoss |= lacksConfirmed() && term < history.leaderTerm;
        require(
                hasQuorum(before.deciders(), history, holds) || hasQuorum(raft.deciders(), history, holds),
                "a commit that no quorum has stored");
        boolean isInDatabase = satisfies(history, Membership.DATABASE, holds);
        require(
                isInDatabase
                        || !isLeader(raft)
                        || !before.membership().usesDatabase()
                        || !raft.membership().usesDatabase(),
                "a commit that the database lacks");
        if (raft.commit() > history.commit) {
            require(
                    host.stored.lastIndex() < history.commit
                            || term == history.commitTerm
                            || host.stored.holds(history.commit, history.commitTerm),
                    "a leader lacks committed entries");
            history.commit = raft.commit();
            history.commitTerm = term;
            history.commitInDatabase = isInDatabase ? history.commit : history.commitInDatabase;
        }
        for (SimHost other : simulation.running()) {
            boolean isSuccessor =
                    isLeader(other.raft()) && other.raft().term() > term && other.epoch.equals(host.epoch);
            require(!isSuccessor || holds.test(other.stored), "a leader lacks committed entries");
        }
    }

    private void leads(SimHost host, History history) {
        RaftView raft = host.raft();

        if (raft.commit() == history.commit) {
            checkPair(host, history);
        }
        if (raft.term() == history.leaderTerm && raft.applied() >= history.commit) {
            // Renewals that an earlier leader has confirmed without the database take effect with the first commit.
            if (history.commitTerm == raft.term() || !raft.membership().usesDatabase()) {
                simulation.leases.checkTimers(host);
            }
            simulation
                    .cluster
                    .database
                    .filter(database -> lacksConfirmed() && database.holds(host.epoch, raft.term(), history.commit))
                    .ifPresent(database -> {
                        simulation.trace.reached("restored database filled again", true);
                        repairedRestores = database.restores;
                    });
        }
    }

    /** Each node that the tie-breaker would let continue alone must have all committed entries, whether or not the other one is lost next. */
    private void checkPair(SimHost leader, History history) {
        TieBreakerRecord record =
                simulation.cluster.witness.flatMap(each -> each.record).orElse(null);
        if (record != null
                && !simulation.faults.hasLostRecord
                && record.epoch().equals(leader.epoch)
                && leader.raft().isSettled()
                && leader.raft()
                        .membership()
                        .equals(Membership.of(record.starts().keySet()))) {
            for (NodeId node :
                    record.alone().map(Set::of).orElse(record.starts().keySet())) {
                require(
                        satisfies(history, node, copy -> copy.holds(history.commit, history.commitTerm)),
                        "the tie-breaker would let a node continue alone without committed entries");
            }
        }
    }

    private boolean lacksConfirmed() {
        return simulation
                .cluster
                .database
                .filter(database -> database.restores > repairedRestores)
                .isPresent();
    }

    /** Only the exception for a database that loses commits permits two histories. */
    private void require(boolean holds, String violation) {
        assertTrue(holds || isTakenOverAfterLoss, violation);
        simulation.trace.reached("history divided by a restore", !holds);
        simulation.cluster.hasDiverged |= !holds;
    }

    /** Counts without {@code Majority}, whose faults it is meant to find. */
    private static boolean hasQuorum(Membership voters, History history, Predicate<StoredCopy> condition) {
        Predicate<NodeId> counts = id -> satisfies(history, id, condition);
        return hasQuorum(voters.rule(), voters.voters(), counts)
                && (voters.outgoing().isEmpty() || hasQuorum(voters.outgoingRule(), voters.outgoing(), counts));
    }

    private static boolean hasQuorum(QuorumRule rule, Set<NodeId> voters, Predicate<NodeId> counts) {
        long count = voters.stream().filter(counts).count();
        return switch (rule) {
            case MAJORITY -> 2 * count > voters.size();
            case DATABASE -> counts.test(Membership.DATABASE);
            case WHEEL -> count == voters.size() || (count > 0 && counts.test(Membership.DATABASE));
        };
    }

    private static boolean satisfies(History history, NodeId member, Predicate<StoredCopy> condition) {
        return history.copies.containsKey(member) && condition.test(history.copies.get(member));
    }
}
