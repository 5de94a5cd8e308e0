package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.PreviousHolder;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The order in which candidates claim a vacant leadership. Every node computes the order from the same records. Nodes
 * with different views of the network may compute different orders; several nodes then claim the leadership at once,
 * and the store accepts only one claim.
 */
final class LeaderPlacement {

    /** More vacancies than this are a mass election, in which the first candidate needs more than one turn. */
    private static final int MAX_USUAL_VACANCIES = 50;

    private final String name;
    private final ClusterSnapshot snapshot;
    private final Optional<PreviousHolder> before;
    private final Map<NodeId, Long> ranks = new HashMap<>();
    private final Optional<GroupPlan.Successor> planned;
    private final List<Candidate> order;

    LeaderPlacement(String name, ClusterSnapshot snapshot) {
        this(name, snapshot, Optional.empty());
    }

    /**
     * Computes the order for one leadership.
     *
     * @param planned the node to which the {@link GroupPlan} assigns the leadership
     */
    LeaderPlacement(String name, ClusterSnapshot snapshot, Optional<GroupPlan.Successor> planned) {
        this.planned = planned;
        this.name = name;
        this.snapshot = snapshot;
        LeadershipState state = snapshot.leadershipState(name);
        this.before = state.before();
        boolean someoneHasWork = someoneHasWork(name, snapshot);
        this.order = state.candidates().stream()
                .filter(each -> isOnline(each, snapshot) && (each.hasWork() || !someoneHasWork))
                .sorted(Comparator.comparing((Candidate each) -> isInMaintenance(each))
                        .thenComparing(this::isPassedOver)
                        .thenComparing(this::heldItLast)
                        .thenComparing(Candidate::hasFailed)
                        .thenComparing(Comparator.comparing(Candidate::priority).reversed())
                        .thenComparing(each -> !isPlanned(each))
                        .thenComparing(this::leadsLog)
                        .thenComparing(this::rank)
                        .thenComparing(Candidate::node))
                .toList();
    }

    /**
     * Returns whether a task or a driver on an available node needs the leadership. If so, only nodes with such work
     * are elected.
     */
    static boolean someoneHasWork(String name, ClusterSnapshot snapshot) {
        return someoneHasWork(snapshot.leadershipState(name).candidates(), snapshot);
    }

    static boolean someoneHasWork(List<Candidate> candidates, ClusterSnapshot snapshot) {
        for (Candidate each : candidates) {
            if (each.hasWork() && isOnline(each, snapshot)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the candidate that claims the leadership first. */
    Optional<Candidate> first() {
        return order.stream().findFirst();
    }

    private boolean isPlanned(Candidate each) {
        return planned.filter(successor -> successor.node().equals(each.node())).isPresent();
    }

    /** Returns how long a node waits before it claims the leadership. */
    Duration claimDelay(NodeId node, LeaseTiming timing) {
        int turn = turnOf(node);
        boolean followsPlanned = turn > 0 && isPlanned(order.get(0));
        return timing.claimDelay(turn)
                .plus(followsPlanned ? timing.headStart(planned.orElseThrow().groupSize()) : Duration.ZERO);
    }

    /**
     * Like {@link #claimDelay(NodeId, LeaseTiming)}, but gives the first candidate a head start in a mass election.
     * Otherwise all nodes would claim the same leaderships, and slow each other down.
     *
     * @param vacancies the largest number of leaderships that were vacant together with this one
     * @param isEntering whether the node's own candidate record is not stored yet, so that its turn is not known
     */
    Duration claimDelay(NodeId node, LeaseTiming timing, int vacancies, boolean isEntering) {
        Duration usual = claimDelay(node, timing);
        int turn = turnOf(node);
        return vacancies > MAX_USUAL_VACANCIES && (turn > 0 || isEntering)
                ? Collections.max(List.of(usual, timing.claimDelay(turn).plus(timing.headStart(vacancies))))
                : usual;
    }

    /** Returns the number of candidates ahead of the given node. A node that is not in the order comes last. */
    int turnOf(NodeId node) {
        for (int i = 0; i < order.size(); i++) {
            if (order.get(i).node().equals(node)) {
                return i;
            }
        }
        return order.size();
    }

    /** Returns an available candidate to which a holder with this priority should hand over. */
    Optional<Candidate> findBetter(int priority) {
        return order.stream()
                .filter(each -> each.priority() > priority && !isInMaintenance(each) && !each.hasFailed())
                .filter(each -> !snapshot.fitnessOf(each.node()).isReduced())
                .findFirst();
    }

    /** Returns whether a candidate that is known to be up can take over from an avoided holder. */
    boolean hasFitCandidate() {
        return order.stream().anyMatch(each -> snapshot.fitnessOf(each.node()) == Fitness.FIT && !each.hasFailed());
    }

    /**
     * Returns true if a candidate comes late because of its health. An avoided node always does. If the previous holder
     * is avoided, so does every node that is not known to be up.
     */
    private boolean isPassedOver(Candidate each) {
        Fitness fitness = snapshot.fitnessOf(each.node());
        boolean needsFitNode = before.filter(earlier -> snapshot.fitnessOf(earlier.node()) == Fitness.AVOIDED)
                .isPresent();
        return fitness == Fitness.AVOIDED || (needsFitNode && fitness != Fitness.FIT);
    }

    /**
     * Returns why the previous holder lost the leadership.
     *
     * <p>A failed lease renewal can be recorded as a process exit, because the stop supervisor releases the lease in
     * the same way in both cases. If the holder's node reports a disk problem, the node has not crashed, but has failed
     * to renew its lease. The method then returns the disk problem instead of the process exit.
     */
    private String reasonOf(ClusterSnapshot.PreviousHolder previous) {
        ClusterSnapshot.ObservedNode node = snapshot.nodes().get(previous.node());
        boolean isDiskProblem = previous.end() == LeadershipEnd.PROCESS_ENDED && node != null && node.hasDiskProblem();
        return isDiskProblem ? "it cannot write its log" : previous.reason();
    }

    /** Returns the reasons for electing the given node, for operators. */
    List<String> why(NodeId node) {
        List<String> why = new ArrayList<>();
        before.ifPresent(earlier -> why.add(earlier.name() + " held it: " + reasonOf(earlier)));
        for (Candidate each : order) {
            if (each.node().equals(node)) {
                why.add("priority " + each.priority() + ", " + order.size()
                        + (order.size() == 1 ? " candidate is online" : " candidates are online"));
                if (isPlanned(each)) {
                    why.add(each.name() + " had less than its share of the group " + each.group());
                }
            } else if (isInMaintenance(each)) {
                why.add(each.name() + " is in maintenance");
            } else if (snapshot.fitnessOf(each.node()) == Fitness.AVOIDED) {
                why.add("an essential health check is not up on " + each.name());
            } else if (each.hasFailed()) {
                why.add("the task has failed on " + each.name());
            } else if (heldItLast(each)) {
                why.add(each.name() + " held it last");
            } else {
                why.add(each.name() + " has priority " + each.priority()
                        + (leadsLog(each) ? " and is the leader of the log" : ""));
            }
        }
        snapshot.leadershipState(name).candidates().stream()
                .filter(each -> !order.contains(each) && neighbour(each.node()).isPresent())
                .forEach(each ->
                        why.add(each.name() + (isOnline(each, snapshot) ? " has no task for it" : " is not online")));
        return why;
    }

    static boolean isOnline(Candidate each, ClusterSnapshot snapshot) {
        ObservedNode node = snapshot.nodes().get(each.node());
        return node != null && node.online();
    }

    private Optional<ObservedNode> neighbour(NodeId node) {
        return Optional.ofNullable(snapshot.nodes().get(node));
    }

    private boolean isInMaintenance(Candidate each) {
        return neighbour(each.node()).filter(ObservedNode::inMaintenance).isPresent();
    }

    private boolean heldItLast(Candidate each) {
        return before.filter(earlier -> earlier.node().equals(each.node())).isPresent();
    }

    private boolean leadsLog(Candidate each) {
        return neighbour(each.node()).filter(ObservedNode::isLogLeader).isPresent();
    }

    /** Returns a hash-based rank that breaks ties, and so spreads leaderships over the nodes. */
    private long rank(Candidate each) {
        return ranks.computeIfAbsent(each.node(), node -> RendezvousHash.of(name, node));
    }
}
