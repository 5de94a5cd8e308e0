package io.arewealive.core.consensus.state;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives the arrivals and departures of instances from the cluster events.
 *
 * <p>The node table alone is misleading when a lost instance returns under its old id and stops soon afterward. That is
 * usually a crash followed by a failed restart, so the instance still counts as lost. However, the process may instead
 * have hung, recovered and then stopped normally. Such a process publishes an event when it stops
 * ({@link #survivalOf}), so that it does not count as lost.
 */
public final class TurnoverHistory {

    /** An instance that stops within this time after its arrival has probably failed during startup. */
    public static final Duration STARTUP = Duration.ofMinutes(1);

    private static final String SURVIVED = "survived";

    private final List<Turnover> turnovers = new ArrayList<>();
    /** The latest absence of each node, by its id. */
    private final Map<String, Absence> absences = new HashMap<>();

    private final Set<String> flapping = new HashSet<>();
    private long lastEvent;

    private record Absence(
            Instant since, String reason, @Nullable Instant returned) {
        boolean hasJustEnded(Instant now) {
            return returned != null && now.isBefore(returned.plus(STARTUP));
        }
    }

    public TurnoverHistory(List<Event> events) {
        for (Event event : events) {
            if (event.type() == EventType.NODE_STATUS) {
                statusChanged(event);
            } else if (event.type() == EventType.DEGRADED && event.details().containsKey(SURVIVED)) {
                survived(detail(event, SURVIVED));
            } else {
                Turnover.of(event)
                        .ifPresent(turnover ->
                                tableChanged(turnover, detail(event, "author").equals(ClusterState.OWN_AUTHOR)));
            }
            lastEvent = event.number();
        }
    }

    /** Adds the departure of an instance that has left, but whose row the leader has not deleted yet. */
    public void addPendingDeparture(NodeId node, String name, Instant time) {
        tableChanged(new Turnover(++lastEvent, Turnover.Kind.LEFT, node, name, time, ""), true);
    }

    /** Returns the arrivals and departures, oldest first. */
    public List<Turnover> turnovers() {
        return List.copyOf(turnovers);
    }

    /**
     * Returns the event that a stopping process must publish so that its shutdown is not mistaken for a failed restart.
     * Returns empty if no event is needed.
     */
    public Optional<ClusterEventDraft> survivalOf(Node node, Instant started, Instant now) {
        String id = node.id().toString();
        Absence absence = absences.get(id);
        if (absence == null
                || !absence.hasJustEnded(now)
                || hasCrashed(absence.reason())
                || started.isAfter(absence.since())) {
            return Optional.empty();
        }
        return Optional.of(new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.INFO,
                node.name(),
                node.name() + " recovered without a restart, and is now stopping",
                Map.of(SURVIVED, id)));
    }

    private void statusChanged(Event event) {
        String id = detail(event, "node");
        String reason = detail(event, "reason");
        Instant since = EventTimes.detail(event, "away").orElse(event.time());
        if (detail(event, "flapping").equals("true")) {
            flapping.add(id);
        }
        if (detail(event, "to").equals(NodeState.OFFLINE.word())) {
            boolean isInMaintenance = event.severity() == Severity.INFO && !flapping.contains(id);
            if (isInMaintenance) {
                absences.remove(id);
            } else {
                absences.put(id, new Absence(since, reason, null));
            }
        } else if (detail(event, "to").equals(NodeState.ONLINE.word())) {
            if (hasCrashed(reason)) { // The node restarted before its crash was published, so record the absence now.
                absences.put(id, new Absence(since, reason, null));
            }
            returned(id, event.time());
        }
    }

    private void returned(String id, Instant time) {
        Absence absence = absences.get(id);
        if (absence != null && absence.returned() == null) {
            absences.put(id, new Absence(absence.since(), absence.reason(), time));
        }
    }

    private void tableChanged(Turnover turnover, boolean isAutomatic) {
        String id = turnover.node().toString();
        Turnover judged = turnover;
        switch (turnover.kind()) {
            case JOINED -> returned(id, turnover.time());
            case LOST -> absences.put(id, new Absence(turnover.time(), turnover.reason(), null));
            case LEFT -> {
                Absence absence = absences.remove(id);
                if (isAutomatic && absence != null && absence.hasJustEnded(turnover.time()) && !isListed(id, absence)) {
                    judged = new Turnover(
                            turnover.event(),
                            Turnover.Kind.LOST,
                            turnover.node(),
                            turnover.name(),
                            absence.since(),
                            absence.reason());
                }
            }
        }
        turnovers.add(judged);
    }

    private void survived(String id) {
        Absence absence = absences.remove(id);
        if (absence != null) {
            turnovers.replaceAll(each -> isLoss(each, id, absence)
                    ? new Turnover(each.event(), Turnover.Kind.LEFT, each.node(), each.name(), each.time(), "")
                    : each);
        }
    }

    /**
     * Returns true if this absence has already been recorded as a loss. That happens when the node's row is deleted
     * while the node is absent.
     */
    private boolean isListed(String id, Absence absence) {
        return turnovers.stream().anyMatch(each -> isLoss(each, id, absence));
    }

    private static boolean isLoss(Turnover turnover, String id, Absence absence) {
        return turnover.kind() == Turnover.Kind.LOST
                && turnover.time().equals(absence.since())
                && turnover.node().toString().equals(id);
    }

    private static boolean hasCrashed(String reason) {
        return OfflineReason.of(reason) == OfflineReason.PROCESS_ENDED;
    }

    private static String detail(Event event, String key) {
        return event.details().getOrDefault(key, "");
    }
}
