package io.arewealive.core.packages.rules;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Tracks a package that moves away because this node is in maintenance. If the package fails on the other nodes, it may
 * return to this node, but only while the move is in progress. A later return is not allowed, because the operator
 * starts working on the host after the move. Not thread-safe.
 */
final class MaintenanceMove {
    /** When the package last ran on this node during the node's maintenance; empty if the move is over. */
    private OptionalLong leftNanos = OptionalLong.empty();

    private OptionalLong arrivedNanos = OptionalLong.empty();

    void observe(PackageStep step, boolean hasRun) {
        PackageRules placement = step.placement();
        if (!placement.packages().isNode(placement.packages().self(), PackagesSnapshot::isInMaintenance)
                || !step.view().desired().run()) {
            end();
        } else if (hasRun) {
            leftNanos = OptionalLong.of(step.nanos());
            arrivedNanos = OptionalLong.empty();
        } else if (leftNanos.isPresent()) {
            List<String> group = placement.destinations(step.view().name()).group();
            arrivedNanos = group.stream().allMatch(placement::runs)
                    ? OptionalLong.of(arrivedNanos.orElse(step.nanos()))
                    : OptionalLong.empty();
            if (step.hasElapsed(arrivedNanos.orElse(step.nanos()), PackageRules.PROBATION)
                    || step.hasElapsed(leftNanos.getAsLong(), longestMove(step, group))) {
                end();
            }
        }
    }

    /** Returns the time that it takes for every node to try to start the group once. */
    private static Duration longestMove(PackageStep step, List<String> group) {
        return group.stream()
                .map(name -> step.placement().packages().view(name).definition().longestMove())
                .reduce(PackageRules.PROBATION, Duration::plus)
                .multipliedBy(step.view().status().nodes().size());
    }

    void end() {
        leftNanos = OptionalLong.empty();
    }

    boolean mayReturn() {
        return leftNanos.isPresent();
    }
}
