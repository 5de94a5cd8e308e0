package io.arewealive.core.problems;

import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The facts that the fleet knows about a failing service, machine or check, called the target. {@link Mutes#causeOf}
 * decides whether these facts explain the failure.
 *
 * @param plannedDowntime why the target does not have to run now, such as maintenance or a requested stop
 * @param acknowledgement who has acknowledged this failure
 * @param dependency a machine, check or service that the target depends on and that is down
 * @param hostNodes the nodes on the target's host; for a check, the node that runs the check
 * @param probers the nodes that can probe the target; empty for a check
 * @param isLocal true if the target has a loopback address, and therefore runs on the host of its prober
 * @param failingSince when the current failure began; empty if that failure was muted
 * @param hostAnswers tests whether an online node gets any response from the target's host; expensive
 */
public record TargetFacts(
        Optional<String> plannedDowntime,
        Optional<String> acknowledgement,
        Optional<String> dependency,
        List<HostNode> hostNodes,
        List<HostNode> probers,
        boolean isLocal,
        Optional<Instant> failingSince,
        BooleanSupplier hostAnswers) {

    /**
     * A node whose state may explain the failure.
     *
     * @param hasNotReturned true if the node counts as offline because it was stopped long ago
     */
    public record HostNode(NodeStatus status, boolean hasNotReturned) {}
}
