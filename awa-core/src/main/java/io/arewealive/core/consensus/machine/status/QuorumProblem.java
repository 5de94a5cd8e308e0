package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.step.WriteProgress;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;

/** Describes a missing quorum by its most likely cause. Called from the node's loop only. */
record QuorumProblem(MachineContext context, Quorum quorum) {
    private static final int MAX_ELECTION_TIMEOUTS = 4;

    /**
     * Returns the problem of a node that has no quorum.
     *
     * @param nodes all rows of the status
     */
    Problem of(List<NodeStatus> nodes) {
        if (quorum.isReachable()) {
            return noLeader();
        }
        if (quorum.reliesOnInstances() && new InstanceMinimum(context).isApplicationStopped(nodes)) {
            return critical(
                    InstanceMinimum.NONE_RUNNING + ", so there is no quorum",
                    "start the application; before a planned stop, start a maintenance window for the whole cluster");
        }
        return critical(
                quorum.describe(),
                context.raft().membership().usesDatabase()
                        ? "start the missing nodes or database, or check the database, its connection pool and the network; until then this node cannot write or work"
                        : "start the missing voters, or repair the network; until then nothing can be written, and nothing is lost."
                                + " If they will never return, " + context.name(StartRemedies.recoverQuorum()));
    }

    private Problem noLeader() {
        // A leader that loses its database reports delayed writes before it steps down.
        boolean hasLostDatabase =
                quorum.reliesOnInstances() && context.member().writeProgress() != WriteProgress.NORMAL;
        if (isElectionTime() && !hasLostDatabase) {
            return new Problem(
                    ProblemCode.NO_LEADER,
                    Severity.WARNING,
                    "cluster",
                    "no leader is known at the moment",
                    "an election usually completes within a second; if this persists, check the logs of the voters");
        }
        String status = context.name(Remedies.status());
        return quorum.reliesOnInstances()
                ? critical(
                        "no quorum: the instances are online, but most likely cannot reach their database",
                        "check the database; for the cause, see " + status + " on an instance")
                : critical(
                        "no quorum: enough voters can be reached, but they elect no leader; they may be unable to vote or to reach each other, or be waiting for a voter that is offline",
                        "for the cause, see " + status + " on a voter");
    }

    private boolean isElectionTime() {
        long sinceNanos =
                context.freshness().currentAtNanos().orElse(context.clock().startedNanos());
        return context.nanos() - sinceNanos
                < MAX_ELECTION_TIMEOUTS * context.tuning().raft().electionMax().toNanos();
    }

    static Problem critical(String message, String remedy) {
        return new Problem(ProblemCode.NO_QUORUM, Severity.CRITICAL, "cluster", message, remedy);
    }
}
