package io.arewealive.snmp.trap;

import io.arewealive.Awa;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the notification for an event, if this node has to send it. Called from one thread.
 *
 * <p>An event of the cluster is reported by the node that was the leader when the event was agreed on. All nodes read this from the same
 * log, so exactly one sends the notification. The loss of the quorum is in no log; the first node by name among those connected to each
 * other reports it. The same node reports that the quorum was regained or, if it is not online, the leader does.
 */
final class NotificationSelector {

    /** The types of events for which there are notifications. Some events of these types cause none. */
    static final Set<EventType> EVENT_TYPES = Set.of(
            EventType.NODE_STATUS,
            EventType.LEADER,
            EventType.MASTER,
            EventType.QUORUM,
            EventType.PACKAGE,
            EventType.SERVICE,
            EventType.CHECK,
            EventType.DEGRADED);

    private final Awa awa;
    private final Instant since;
    private Optional<String> leader = Optional.empty();
    private Optional<String> reporter = Optional.empty();

    /**
     * Creates the selector of an instance.
     *
     * @param since earlier events are not reported
     */
    NotificationSelector(Awa awa, Instant since) {
        this.awa = awa;
        this.since = since;
    }

    /** Returns the name of the notification to send; empty if this node sends none. */
    Optional<String> of(Event event) {
        return event.stream() == EventStream.CLUSTER ? ofCluster(event) : ofQuorum(event);
    }

    private Optional<String> ofCluster(Event event) {
        if (event.type() == EventType.LEADER) {
            leader = Optional.ofNullable(event.details().get("leader"));
        }
        ClusterStatus status = awa.status();
        boolean isReporter =
                leader.or(status::leader).filter(status.viewer()::equals).isPresent();
        if (!isReporter || event.time().isBefore(since)) {
            return Optional.empty();
        }
        return switch (event.type()) {
            case NODE_STATUS -> Optional.of("awaNodeStatusChanged");
            case LEADER -> Optional.of("awaLeaderChanged");
            case MASTER -> Optional.of("awaMasterChanged");
            case PACKAGE -> ofPackage(event);
            case DEGRADED -> event.details().containsKey("job") ? ofJob(event) : Optional.empty();
            case SERVICE -> ofService(event, "awaServiceStatusChanged");
            case CHECK ->
                "removed".equals(event.details().get("state")) // only a failing check has this event
                        ? Optional.of("awaCheckRecovered")
                        : ofService(event, isHealthy(event) ? "awaCheckRecovered" : "awaCheckFailed");
            default -> Optional.empty();
        };
    }

    /** Selects alerts and their ends, but no attempts that are repeated. */
    private static Optional<String> ofJob(Event event) {
        if (event.severity() != Severity.INFO) {
            return Optional.of("awaJobFailed");
        }
        return event.details().containsKey("over") ? Optional.of("awaJobRecovered") : Optional.empty();
    }

    /** Selects only packages that run on another node than before, or may need attention. All other steps are in the event table. */
    private static Optional<String> ofPackage(Event event) {
        if (event.details().containsKey("fenced")) {
            return Optional.of("awaNodeFenced");
        }
        if (event.severity() != Severity.INFO) {
            return Optional.of("awaPackageFailed");
        }
        return event.details().containsKey("before") ? Optional.of("awaPackageMoved") : Optional.empty();
    }

    /** Selects changes of state and first failures, unless a known cause explains them. */
    private static Optional<String> ofService(Event event, String notice) {
        return event.details().containsKey("code")
                        && (event.details().containsKey("previous_code") || event.severity() != Severity.INFO)
                        && !event.details().containsKey("cause")
                ? Optional.of(notice)
                : Optional.empty();
    }

    private static boolean isHealthy(Event event) {
        return StateCode.RUNNING.code().equals(event.details().get("code"));
    }

    private Optional<String> ofQuorum(Event event) {
        if (event.type() != EventType.QUORUM) {
            return Optional.empty();
        }
        boolean lost = !Boolean.parseBoolean(event.details().get("quorum"));
        String me = awa.status().viewer();
        if (lost) {
            boolean isAlert = event.severity() == Severity.CRITICAL && reporter.isEmpty();
            if (isAlert) {
                reporter = firstOnlineNode().or(() -> Optional.of(me));
            }
            return isAlert && reporter.filter(me::equals).isPresent() ? Optional.of("awaQuorumLost") : Optional.empty();
        }
        Optional<String> lastReporter = reporter;
        reporter = Optional.empty();
        boolean isReporter = lastReporter
                .filter(name -> name.equals(me) || (!isOnline(name) && isLeader(me)))
                .isPresent();
        return isReporter ? Optional.of("awaQuorumRegained") : Optional.empty();
    }

    private boolean isLeader(String me) {
        return awa.status().leader().filter(me::equals).isPresent();
    }

    private boolean isOnline(String name) {
        return awa.status().nodes().stream()
                .anyMatch(node -> node.name().equals(name) && node.state() == NodeState.ONLINE);
    }

    private Optional<String> firstOnlineNode() {
        return awa.status().nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .map(NodeStatus::name)
                .sorted()
                .findFirst();
    }
}
