package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines whether this node can reach enough voters for a decision. For status and messages only, never for
 * decisions.
 */
public final class Quorum {

    private final MachineContext context;

    public Quorum(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns true if the status should show a quorum. Raft must report a quorum, and on the leader, enough voters must
     * also be online according to the failure detector. The second condition shows a lost quorum sooner: to avoid
     * unnecessary leader changes, Raft waits more than twice as long as the failure detector before the leader steps
     * down.
     */
    public boolean isPresent() {
        return context.raft().quorum() && (!context.isLeader() || isReachable());
    }

    /**
     * Returns true if this node observes enough voters as online to form a quorum. The database does not count while it
     * serves another leader. If the database is in the quorum, an election needs it even if all voters are online.
     */
    public boolean isReachable() {
        boolean lacksDatabase =
                context.raft().membership().usesDatabase() && !context.raft().quorum() && !isDatabaseReached();
        return !lacksDatabase
                && context.raft()
                        .deciders()
                        .hasQuorum(id -> id.equals(Membership.DATABASE) ? isDatabaseAvailable() : context.isOnline(id));
    }

    /**
     * Returns true if the database counts toward the quorum. A database that has lost data normally does not count. As
     * an exception, a database without a log counts while all voters are online. The database is in that state at the
     * beginning of an epoch, until the first leader has stored its log there.
     */
    private boolean isDatabaseAvailable() {
        boolean isFirstLeader = !context.discovery().hasLog()
                && context.raft().membership().allVoters().allMatch(context::isOnline);
        return isDatabaseReached()
                && !context.discovery().worksElsewhere()
                && (isFirstLeader || !context.raft().database().hasLostData());
    }

    /** A node without a database of its own relies on the voters to reach it. */
    private boolean isDatabaseReached() {
        return hasDatabase()
                ? context.discovery().isReached()
                : context.raft().membership().allVoters().anyMatch(context.liveness()::isOnline);
    }

    /** Returns true if the quorum needs a database that only other nodes use. */
    public boolean reliesOnInstances() {
        return context.raft().membership().usesDatabase() && !hasDatabase();
    }

    private boolean hasDatabase() {
        return context.setup().joinOptions().discovery().isPresent();
    }

    private boolean isMajority(Set<NodeId> voters) {
        return reachable(voters).size() > voters.size() / 2;
    }

    private List<NodeId> reachable(Collection<NodeId> voters) {
        List<NodeId> reachable = new ArrayList<>(voters);
        reachable.removeIf(id -> !context.isOnline(id));
        return reachable;
    }

    /**
     * Returns the error message for a client whose command was not written: why there is no quorum or leader, and what
     * to do.
     */
    public String explain() {
        Set<NodeId> voters = context.raft().membership().voters();
        if (voters.isEmpty()) {
            return "no quorum: this node has not joined a cluster yet; nothing was written, try again when it has";
        }
        if (isReachable()) {
            return "no leader: " + reachable(voters).size() + " of " + voters.size()
                    + " voters can be reached, but none is the leader yet; nothing was written, try again in a moment";
        }
        return describeMissing() + "; nothing was written. " + remedy() + ", then try again";
    }

    /** Returns the status text that explains why there is no quorum. */
    public String describe() {
        Set<NodeId> voters = context.raft().membership().voters();
        return voters.isEmpty() ? "this node has not joined a cluster yet" : describeMissing();
    }

    /** Returns the error message for a client whose read failed: why there is no quorum, and what to do. */
    public String explainRead() {
        Set<NodeId> voters = context.raft().membership().voters();
        return voters.isEmpty()
                ? "this node has not joined a cluster yet; try again when it has"
                : describeMissing() + ". " + remedy() + ", or read the local copy";
    }

    /** Returns an explanation for clients if this node's own log has failed, while the other nodes may still work. */
    public Optional<String> localFault() {
        return context.member().disk() == DiskState.FAILED
                ? Optional.of("the log of this node has stopped (see its status); use another node")
                : Optional.empty();
    }

    /**
     * Describes which voters are missing for a quorum. During a membership change, the description may refer to the
     * outgoing voters.
     */
    private String describeMissing() {
        Membership membership = context.raft().membership();
        if (membership.usesDatabase()) {
            return describeMissingWithDatabase(membership);
        }
        Set<NodeId> voters = membership.isJoint() && !isMajority(membership.outgoing())
                ? membership.outgoing()
                : membership.voters();
        List<NodeId> reachable = reachable(voters);
        List<String> missing = voters.stream()
                .filter(id -> !reachable.contains(id))
                .map(context::nameOf)
                .sorted()
                .toList();
        return "no quorum: " + reachable.size() + " of " + voters.size() + " voters can be reached, "
                + (voters.size() / 2 + 1) + " required; missing: " + String.join(", ", missing);
    }

    private String describeMissingWithDatabase(Membership membership) {
        if (context.discovery().worksElsewhere()) {
            return "no quorum on this node: other instances work with the database; missing: a connection to them";
        }
        String voters = membership
                .allVoters()
                .filter(id -> !context.isOnline(id))
                .map(context::nameOf)
                .sorted()
                .collect(Collectors.joining(", "));
        if (!hasDatabase()) {
            return "no quorum: the cluster's data is in a database that this node does not use; missing: an instance with that database";
        }
        if (context.discovery().isReached() && context.raft().database().hasLostData()) {
            return "no quorum: the database has lost data, as after a restore; missing: "
                    + (voters.isEmpty() ? "an instance with that data" : voters);
        }
        if (context.discovery().isReached()) {
            return "no quorum: the voters may have newer data than the database; missing: " + voters;
        }
        return "no quorum: every decision needs the database; missing: the database";
    }

    private String remedy() {
        return context.raft().membership().usesDatabase()
                ? "Start the missing nodes or database, or check the database, its connection pool and the network"
                : "Start them or repair the network";
    }
}
