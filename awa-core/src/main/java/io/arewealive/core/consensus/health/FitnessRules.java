package io.arewealive.core.consensus.health;

import io.arewealive.core.consensus.health.CheckReport.Trait;
import io.arewealive.health.HealthState;
import io.arewealive.status.Fitness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which nodes traffic and work avoid. Of the nodes that take traffic, at least one is never avoided, so health
 * checks cannot cause an outage.
 *
 * <p>A node is avoided in two cases:
 *
 * <ul>
 *   <li>One of its essential checks is confirmed to be down, and the cause is its own. The cause is shared if the check
 *       is down on most nodes that publish it. No node is avoided for this reason if most nodes would be, as with
 *       Envoy's panic threshold.
 *   <li>One of its essential checks has never worked, while another node is up. A broken release therefore cannot
 *       replace a working release.
 * </ul>
 */
final class FitnessRules {
    private final List<DescribedNode> nodesUp;

    /** For each check, the number of nodes on which it is down, minus the number of nodes on which it works. */
    private final Map<String, Integer> surplusDown = new HashMap<>();

    private final boolean isPanic;

    FitnessRules(List<DescribedNode> nodes) {
        List<DescribedNode> takingTraffic = nodes.stream()
                .filter(node -> node.takesTraffic() && node.isCurrent())
                .toList();
        // Count unconfirmed failures, too. The nodes notice a shared outage at different times, and the first one must
        // not take it for its own fault.
        takingTraffic.stream()
                .flatMap(node -> node.checks().stream())
                .filter(check -> check.state() != HealthState.UNKNOWN)
                .forEach(check -> surplusDown.merge(check.name(), check.state().isWorking() ? -1 : 1, Integer::sum));
        nodesUp = takingTraffic.stream().filter(DescribedNode::isUp).toList();
        long withEssentialChecks = takingTraffic.stream()
                .filter(node -> node.description().essentialChecks().findAny().isPresent())
                .count();
        isPanic = 2 * takingTraffic.stream().filter(this::hasOwnFault).count() > withEssentialChecks;
    }

    Fitness of(DescribedNode node) {
        if (!node.isCurrent()) {
            return Fitness.UNKNOWN;
        }
        if ((hasOwnFault(node) && !isPanic) || mustProveItself(node)) {
            return Fitness.AVOIDED;
        }
        if (node.description()
                .essentialChecks()
                .anyMatch(check -> check.state() == HealthState.DOWN || check.has(Trait.RECOVERING))) {
            return Fitness.IMPAIRED;
        }
        return node.isUp() ? Fitness.FIT : Fitness.UNKNOWN;
    }

    private boolean hasOwnFault(DescribedNode node) {
        return node.description()
                .essentialChecks()
                .anyMatch(check -> check.confirmed() == HealthState.DOWN && isWorkingOnEnoughNodes(check.name()));
    }

    private boolean isWorkingOnEnoughNodes(String check) {
        return surplusDown.getOrDefault(check, 1) <= 0;
    }

    private boolean mustProveItself(DescribedNode node) {
        return node.description()
                .essentialChecks()
                .filter(check -> !check.has(Trait.HAS_WORKED))
                .anyMatch(check -> nodesUp.stream().anyMatch(other -> canReplace(other, node, check.name())));
    }

    /**
     * Returns true if a node that is up can serve in place of a node whose check has never worked. Another release can,
     * even without that check, because the check may be new. A node of the same release without the check has a
     * different purpose.
     */
    private static boolean canReplace(DescribedNode other, DescribedNode node, String check) {
        return other.description()
                .check(check)
                .map(same -> same.state().isWorking())
                .orElseGet(() ->
                        !other.description().release().equals(node.description().release()));
    }
}
