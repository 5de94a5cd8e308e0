package io.arewealive.failover;

import java.util.Objects;
import java.util.Optional;

/**
 * Options of a node in the election for a leadership.
 *
 * @param priority the available node with the highest priority is elected; default 0
 * @param preempt whether the leader hands over to a node with a higher priority once that has been available for 10 s; by default the
 *     leader stays as long as it can
 * @param balancingGroup the group of leaderships that are distributed evenly over their candidates; by default none
 */
public record LeadershipOptions(int priority, boolean preempt, Optional<String> balancingGroup) {

    /** Priority 0, no preemption, and no balancing group. */
    public static final LeadershipOptions DEFAULT = new LeadershipOptions(0, false);

    /** Checks the name of the group. */
    public LeadershipOptions {
        if (!balancingGroup.map(Failover::isName).orElse(true)) {
            throw new IllegalArgumentException(
                    "\"" + balancingGroup.get()
                            + "\" is not a valid balancing group: name it like a leadership, with up to 64 letters, digits, '.', '_' and '-'");
        }
    }

    /** Creates options without a balancing group. */
    public LeadershipOptions(int priority, boolean preempt) {
        this(priority, preempt, Optional.empty());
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
     * Returns a copy that distributes the leaderships of a group evenly, such as one for each partition of a queue. A vacant one goes to the
     * candidate with the fewest. A node that has had more than its share for 10 s hands the excess over. Use the same group on all nodes.
     *
     * @param group a name like that of a leadership
     * @throws IllegalArgumentException if the name is invalid
     */
    public LeadershipOptions withBalancingGroup(String group) {
        return new LeadershipOptions(priority, preempt, Optional.of(Objects.requireNonNull(group, "group")));
    }
}
