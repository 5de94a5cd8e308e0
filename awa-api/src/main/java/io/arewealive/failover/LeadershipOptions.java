package io.arewealive.failover;

import java.util.Objects;
import java.util.Optional;

/**
 * Options that influence which node wins a leader election.
 *
 * <pre>{@code
 * awa.leadership("import", LeadershipOptions.DEFAULT.withPriority(1).withPreemption());
 * }</pre>
 *
 * @param priority this node's priority; the available node with the highest priority is elected. The default is 0
 * @param preempt whether the leader hands over to a higher-priority node once that node has been available for 10 s (failback). By default,
 *     the leader keeps the leadership as long as it can
 * @param balancingGroup the name of a group of leaderships that are distributed evenly over their candidates; by default none
 */
public record LeadershipOptions(int priority, boolean preempt, Optional<String> balancingGroup) {

    /** Priority 0, no preemption, and no balancing group. */
    public static final LeadershipOptions DEFAULT = new LeadershipOptions(0, false, Optional.empty());

    /** Checks the name of the group. */
    public LeadershipOptions {
        if (!balancingGroup.map(Failover::isName).orElse(true)) {
            throw new IllegalArgumentException(
                    "\"" + balancingGroup.get()
                            + "\" is not a valid balancing group: name it like a leadership, with up to 64 letters, digits, '.', '_' and '-'");
        }
    }

    /** Returns a copy with another priority. */
    public LeadershipOptions withPriority(int other) {
        return new LeadershipOptions(other, preempt, balancingGroup);
    }

    /** Returns a copy with preemption enabled. */
    public LeadershipOptions withPreemption() {
        return new LeadershipOptions(priority, true, balancingGroup);
    }

    /**
     * Returns a copy that adds the leadership to a balancing group. The leaderships of a group are spread evenly over
     * the nodes, which is useful if you have one leadership for each partition of a queue. Use the same group on all
     * nodes.
     *
     * <p>A vacant leadership goes to the candidate that holds the fewest leaderships of the group. A node that has held
     * more than its share for 10 s hands the excess over.
     *
     * @param group the group name, which follows the same rules as a leadership name
     * @throws IllegalArgumentException if the name is invalid
     */
    public LeadershipOptions withBalancingGroup(String group) {
        return new LeadershipOptions(priority, preempt, Optional.of(Objects.requireNonNull(group, "group")));
    }
}
