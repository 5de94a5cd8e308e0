package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node without a quorum may form the cluster, either for the first time or again in a new epoch. If
 * several nodes may do so, a conditional write of the {@link ClusterEntry} selects one of them.
 *
 * @param recover whether a cluster may continue without the data of its lost quorum
 * @param hasJoinAddresses whether {@code awa.join} is set, so that a cluster that never registered in the table may
 *     exist at those addresses
 */
public record FormationRules(boolean recover, boolean hasJoinAddresses) {
    /** Why a node does not form the cluster now, and what an operator can do. */
    public record Obstacle(String reason, String remedy) {}

    /**
     * Returns the reason why this node must wait, or empty if it may form the cluster.
     *
     * @param voters the voters according to this node's log
     * @param usesDatabase whether the database is in the quorum. If so, this node needs no consent from an operator to
     *     claim a new epoch, and the claim also stops the previous epoch in the database
     */
    public Optional<Obstacle> obstacle(DiscoveryView view, InstanceEntry own, Membership voters, boolean usesDatabase) {
        List<InstanceEntry> others = view.instances()
                .filter(entry -> entry.hasData() && !entry.node().equals(own.node()))
                .toList();
        List<InstanceEntry> running =
                others.stream().filter(entry -> view.isRenewed(entry.node())).toList();
        String timeout = Units.format(view.timeout());
        String unreachable = addresses(running.stream().filter(entry -> !view.isHeard(entry.node())));
        if (!unreachable.isEmpty() && (!usesDatabase || view.wasClusterActive())) {
            return waitBecause(
                    "the instances at " + unreachable + " are registered in the database, but do not answer",
                    "if they have stopped, wait " + timeout
                            + "; otherwise check the network, and that all instances have the same keys");
        }
        if (view.hearsUnregisteredNode()) {
            return waitBecause(
                    "a node of the cluster has sent messages, but is not registered in the database",
                    "if it has stopped, wait " + timeout + "; otherwise check that it reaches the same database");
        }
        if (hasJoinAddresses && view.cluster().isEmpty() && !own.hasData()) {
            return waitBecause(
                    "no cluster is registered in the database, and none answers at the addresses in awa.join",
                    "start the nodes of that cluster; to form a new one, remove awa.join");
        }
        boolean mayExist = view.cluster().isPresent() || hasJoinAddresses || !others.isEmpty();
        if ((mayExist && view.wasClusterActive())
                || (!usesDatabase && isCurrent(view, own) && hasRunningQuorum(view, voters))) {
            return waitBecause("the cluster may still have a quorum", "wait " + timeout + " (awa.discovery.timeout)");
        }
        // A member knows the voters. If the database has all commits, the member need not wait for any other node.
        boolean awaitsOnlyVoters = voters.usesDatabase() && isMember(view, own) && view.holdsAllCommits(own);
        String permanent = addresses(others.stream()
                .filter(entry -> entry.permanent() && isMember(view, entry) && view.isGone(entry.node()))
                .filter(entry -> !awaitsOnlyVoters || voters.isVoter(entry.node())));
        if (!recover && !permanent.isEmpty()) {
            return needsConsent(
                    "the permanent nodes at " + permanent + " have the data of the cluster, and are not running");
        }
        if (!recover
                && !usesDatabase
                && (isMember(view, own) || running.stream().anyMatch(entry -> isMember(view, entry)))) {
            return needsConsent("the quorum is lost: too many instances have stopped at the same time");
        }
        String ahead =
                addresses(running.stream().filter(entry -> entry.progress().isAheadOf(own.progress())));
        return ahead.isEmpty()
                ? Optional.empty()
                : waitBecause(
                        "the instances at " + ahead + " have newer data, and one of them forms the cluster",
                        "see their status");
    }

    private static boolean isCurrent(DiscoveryView view, InstanceEntry entry) {
        return view.cluster()
                .filter(cluster -> cluster.epoch().number() > entry.progress().epoch())
                .isEmpty();
    }

    private static boolean isMember(DiscoveryView view, InstanceEntry entry) {
        return entry.progress().member() && isCurrent(view, entry);
    }

    private static boolean hasRunningQuorum(DiscoveryView view, Membership membership) {
        return isMajorityRunning(view, membership.voters())
                && (!membership.isJoint() || isMajorityRunning(view, membership.outgoing()));
    }

    private static boolean isMajorityRunning(DiscoveryView view, Set<NodeId> voters) {
        return view.instances()
                        .filter(entry -> voters.contains(entry.node())
                                && entry.progress().member()
                                && view.isRenewed(entry.node()))
                        .count()
                > voters.size() / 2;
    }

    private static String addresses(Stream<InstanceEntry> entries) {
        return entries.map(InstanceEntry::address).sorted().collect(Collectors.joining(", "));
    }

    private static Optional<Obstacle> needsConsent(String reason) {
        return waitBecause(
                reason,
                "start them with their data directories; if the directories are lost, restart the remaining instances with awa.discovery.recover=true, which discards writes that only the lost nodes had");
    }

    private static Optional<Obstacle> waitBecause(String reason, String remedy) {
        return Optional.of(new Obstacle(reason, remedy));
    }
}
