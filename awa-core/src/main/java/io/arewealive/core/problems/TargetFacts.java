package io.arewealive.core.problems;

import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the fleet knows about a failing service, machine or check. {@link Mutes#causeOf} decides whether these facts explain the failure.
 *
 * @param plannedDowntime why the target need not run now, such as maintenance or a requested stop
 * @param acknowledgement who has acknowledged this failure
 * @param dependency the machine, check or service that it depends on, if that is down
 * @param hostNodes the nodes on its host; for a check, its own node
 * @param probers the nodes that can probe it; empty for a check
 * @param isLocal whether its address is a loopback address, so that it runs on the host of its prober
 * @param failingSince when its current failure began, unless that failure was muted
 * @param hostAnswers whether an online node gets any answer from its host; expensive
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
     * @param hasNotReturned whether it counts as offline because it was stopped long ago
     */
    public record HostNode(NodeStatus status, boolean hasNotReturned) {}
}
