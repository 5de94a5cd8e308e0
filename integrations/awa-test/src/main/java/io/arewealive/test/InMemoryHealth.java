package io.arewealive.test;

import io.arewealive.core.consensus.health.ClusterHealth;
import io.arewealive.core.consensus.health.DescribedNode;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.internal.show.Masking;
import io.arewealive.node.Node;
import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The health checks and the tags of an in-memory node. Callers must hold the node's monitor. */
final class InMemoryHealth {

    private final NodeContext node;
    private final Runnable onChange;
    private final Map<String, String> tags = new TreeMap<>();
    private final Map<String, InMemoryCheck> checks = new TreeMap<>();

    InMemoryHealth(NodeContext node, Runnable onChange) {
        this.node = node;
        this.onChange = onChange;
    }

    /**
     * Registers a check.
     *
     * @param call the check to call; empty if the application pushes all results
     */
    HealthReporter add(String name, HealthOptions options, Optional<HealthCheck> call) {
        Node.requireName(name);
        node.requireOpen();
        if (checks.containsKey(name)) {
            throw new IllegalArgumentException(
                    "this node already has the health check " + name + "; close it first, or choose another name");
        }
        if (checks.size() >= NodeDescription.MAX_CHECKS) {
            throw new IllegalArgumentException("the health check " + name + " cannot be added, because this node"
                    + " already has " + NodeDescription.MAX_CHECKS + " checks; combine some of them");
        }
        var check = new InMemoryCheck(node, name, options, onChange, () -> checks.remove(name));
        checks.put(name, check);
        onChange.run();
        call.ifPresent(check::callSoon);
        return check;
    }

    void removeChecks() {
        List.copyOf(checks.values()).forEach(InMemoryCheck::remove);
    }

    void setTag(String name, String value) {
        NodeDescription.requireTagName(name);
        NodeDescription.requireText("the value of the tag " + name, value, NodeDescription.MAX_TAG_VALUE);
        if (tags.size() >= NodeDescription.MAX_TAGS && !tags.containsKey(name)) {
            throw new IllegalArgumentException("the tag " + name + " cannot be added, because this node already has "
                    + NodeDescription.MAX_TAGS + " tags; remove one first");
        }
        tags.put(name, Masking.CREDENTIALS.apply(value));
        onChange.run();
    }

    void removeTag(String name) {
        tags.remove(name);
        onChange.run();
    }

    /** Applies the rules of a real cluster to this node alone. */
    ClusterHealth evaluate(NodeStatus row) {
        var description = new NodeDescription(
                NodeKind.APPLICATION,
                !node.isClosed(),
                Optional.empty(),
                tags,
                checks.values().stream().map(InMemoryCheck::current).toList(),
                false);
        return new ClusterHealth(List.of(DescribedNode.of(row, description, true)));
    }
}
