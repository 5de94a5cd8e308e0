package io.arewealive.standalone.elsewhere;

import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates a status from the node table that is saved in a data directory. Every node's state is shown as unknown since
 * the time of that table.
 */
final class LastKnownStatus {

    private static final NodeId UNKNOWN_NODE = new NodeId(new UUID(0, 0));

    private LastKnownStatus() {}

    /**
     * Returns the status.
     *
     * @param others why no other node provided a status
     * @param reasons why the state of a node is unknown, by node name
     * @param startCommand the command that starts the local server
     */
    static ClusterStatus of(KnownNodes known, String others, Map<String, String> reasons, String startCommand) {
        NodeId self = known.nodes().stream()
                .filter(row -> row.name().equals(known.self()))
                .map(KnownNodes.Row::id)
                .findFirst()
                .orElse(UNKNOWN_NODE);
        return new ClusterStatus(
                known.cluster(),
                known.at(),
                known.self(),
                self,
                known.version(),
                ChangeHash.EMPTY,
                false,
                false,
                Optional.empty(),
                0,
                0,
                List.of(),
                "unknown",
                known.nodes().stream().map(row -> unknown(row, known, reasons)).toList(),
                List.of(new Problem(
                        ProblemCode.LOCAL_SERVER_DOWN,
                        Severity.CRITICAL,
                        "cluster",
                        "the local server does not respond, and " + others + "; this is the node table that "
                                + known.self() + " had at " + known.at()
                                + ", and the current state of the nodes is unknown",
                        "run awa status on another host, or start the local server with: " + startCommand)),
                Sections.EMPTY);
    }

    private static NodeStatus unknown(KnownNodes.Row row, KnownNodes known, Map<String, String> reasons) {
        String reason = row.name().equals(known.self())
                ? "the local server does not respond"
                : reasons.getOrDefault(row.name(), "not queried");
        return NodeStatus.unknown(row.id(), row.name(), row.host(), row.port(), row.lifetime(), known.at(), reason);
    }
}
