package io.arewealive.standalone.command.status;

import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds lost application instances for {@code awa history}. Their rows have been deleted from the node table. */
final class LostInstances {

    private LostInstances() {}

    /**
     * Returns a placeholder row for each lost instance that the status still reports, or that the user has named.
     * Other lost instances are omitted, because they have usually been replaced under a new name and would show an
     * outage forever.
     *
     * @param events the cluster events in ascending order
     * @param named the name that the user has asked for, if any
     */
    static List<NodeStatus> of(ClusterStatus status, List<Event> events, @Nullable String named) {
        Map<String, Event> lastDeletions = new TreeMap<>();
        for (Event event : events) {
            if (event.type() == EventType.TABLE_CHANGE
                    && "DELETE".equals(event.details().get("action"))) {
                lastDeletions.put(event.subject(), event);
            }
        }
        status.nodes().forEach(node -> lastDeletions.remove(node.name()));
        return lastDeletions.values().stream()
                .flatMap(deletion -> Turnover.of(deletion).stream())
                .filter(turnover -> turnover.kind() == Turnover.Kind.LOST)
                .filter(loss -> loss.name().equals(named) || isReported(loss.name(), status))
                .map(LostInstances::placeholder)
                .toList();
    }

    private static boolean isReported(String name, ClusterStatus status) {
        return status.problems().stream()
                .anyMatch(problem -> problem.code() == ProblemCode.INSTANCE_LOST
                        && problem.subject().equals(name));
    }

    private static NodeStatus placeholder(Turnover loss) {
        return NodeStatus.unknown(loss.node(), loss.name(), "", 0, Lifetime.EPHEMERAL, loss.time(), "");
    }
}
