package io.arewealive.junit;

import io.arewealive.Awa;
import io.arewealive.config.Setting;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares what the nodes report with the faults that the test has injected.
 *
 * @param running the running nodes by name
 */
record ClusterView(Map<String, Awa> running, Network network) {

    /**
     * Returns true if the cluster has settled, all nodes are members, and there are as many voters as the settings
     * allow.
     */
    boolean isFormed() {
        return isSettled()
                && running.values().stream()
                        .allMatch(awa -> awa.nodes().list().size() == running.size()
                                && awa.status().summary().online() == running.size()
                                && awa.status().voters().size() >= expectedVoters(awa)
                                && !awa.log().status().joint());
    }

    /**
     * Returns true if each node has noticed which other nodes are reachable, and has a quorum if it can reach a
     * majority of the voters.
     */
    boolean isSettled() {
        running.forEach((name, awa) -> awa.refusal().ifPresent(reason -> {
            throw new IllegalStateException("the cluster refuses " + name + ": " + reason);
        }));
        return running.values().stream().map(Awa::status).allMatch(this::isSettled);
    }

    /**
     * Returns the leader of a leadership if all nodes with a quorum agree on the leader, and the leader itself is
     * running and has a quorum.
     */
    Optional<String> leader(String leadership) {
        List<Awa> withQuorum =
                running.values().stream().filter(awa -> awa.status().quorum()).toList();
        List<Optional<String>> leaders = withQuorum.stream()
                .map(awa -> awa.failover().leaderOf(leadership))
                .distinct()
                .toList();
        return leaders.size() == 1
                ? leaders.get(0).filter(name -> running.containsKey(name) && withQuorum.contains(running.get(name)))
                : Optional.empty();
    }

    /** Returns one line for each node, for error messages. */
    String describe() {
        return running.values().stream()
                .map(Awa::status)
                .map(status -> "\n" + status.viewer() + ": quorum " + status.quorum() + ", voters " + status.voters()
                        + ", nodes "
                        + status.nodes().stream()
                                .map(node -> node.name() + " " + node.state().word())
                                .toList()
                        + ", problems "
                        + status.problems().stream().map(Problem::message).toList())
                .collect(Collectors.joining());
    }

    private boolean isSettled(ClusterStatus status) {
        String viewer = status.viewer();
        if (status.voters().isEmpty() || !status.nodes().stream().allMatch(node -> isObservedCorrectly(viewer, node))) {
            return false;
        }
        long reached =
                status.voters().stream().filter(voter -> reaches(viewer, voter)).count();
        if (2 * reached == status.voters().size()) {
            return true; // accept either quorum state, because the tie-breaker decides
        }
        return 2 * reached < status.voters().size()
                ? !status.quorum()
                : status.quorum()
                        && status.synced()
                        && status.leader()
                                .filter(leader -> reaches(viewer, leader))
                                .isPresent();
    }

    private boolean isObservedCorrectly(String viewer, NodeStatus node) {
        return reaches(viewer, node.name())
                ? node.state() == NodeState.ONLINE && node.protocol().isPresent()
                : node.state() != NodeState.ONLINE && node.state() != NodeState.SUSPECT;
    }

    private boolean reaches(String viewer, String other) {
        return running.containsKey(other) && network.connects(viewer, other);
    }

    private static long expectedVoters(Awa awa) {
        long eligible = awa.nodes().list().stream()
                .filter(node -> node.votes().mayVote())
                .count();
        long count = Math.min(eligible, Long.parseLong(setting(awa, "awa.voters.max")));
        boolean isPair = eligible == 2 && !setting(awa, "awa.tie-breaker").isEmpty();
        return isPair || count % 2 == 1 ? count : count - 1;
    }

    private static String setting(Awa awa, String key) {
        return awa.settings().effective().stream()
                .filter(setting -> setting.key().equals(key))
                .map(Setting::value)
                .findFirst()
                .orElse("");
    }
}
