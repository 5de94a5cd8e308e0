package io.arewealive.core.consensus.state;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arrival or departure of an instance. It is stored in the details of the event that reports the node table change,
 * because the event outlives the node's row.
 *
 * @param event the number of that event
 * @param time when the instance joined, or was last online
 * @param reason why the instance was considered offline; empty unless it was lost
 */
public record Turnover(long event, Kind kind, NodeId node, String name, Instant time, String reason) {
    private static final String KIND = "turnover";
    private static final String AWAY = "away";
    private static final String REASON = "reason";

    /** What has happened to the instance. */
    public enum Kind {
        /** The instance joined. */
        JOINED,
        /** The instance stopped cleanly or during maintenance, or an operator deleted it. */
        LEFT,
        /** The instance disappeared without leaving gracefully. */
        LOST
    }

    static Map<String, String> details(Kind kind) {
        return Map.of(KIND, kind.name());
    }

    static Map<String, String> detailsOfLoss(NodeConditions.NodeCondition offline) {
        return Map.of(
                KIND,
                Kind.LOST.name(),
                AWAY,
                Instant.ofEpochMilli(offline.awaySinceMillis()).toString(),
                REASON,
                offline.reason());
    }

    /**
     * Returns the arrival or departure that an event describes. Returns empty for all other events, and for events that
     * earlier versions published.
     */
    public static Optional<Turnover> of(Event event) {
        Map<String, String> details = event.details();
        if (event.type() != EventType.TABLE_CHANGE) {
            return Optional.empty();
        }
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().equals(details.get(KIND)))
                .findAny()
                .map(kind -> new Turnover(
                        event.number(),
                        kind,
                        NodeId.parse(details.getOrDefault("node", "")),
                        event.subject(),
                        EventTimes.detail(event, AWAY).orElse(event.time()),
                        details.getOrDefault(REASON, "")));
    }
}
