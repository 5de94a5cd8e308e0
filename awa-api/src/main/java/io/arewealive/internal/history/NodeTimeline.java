package io.arewealive.internal.history;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Derives the outages of one node from the events. */
final class NodeTimeline {

    private static final String ONLINE = NodeState.ONLINE.word();
    private static final String UNKNOWN = NodeState.UNKNOWN.word();

    private final NodeStatus node;
    private final Span window;
    private final List<Span> unknown;
    private final List<Outage> outages = new ArrayList<>();
    /** The observed times of the losses that the leader could record only later, by their recorded times. */
    private final Map<Instant, Instant> observedLosses = new HashMap<>();

    private Instant begin;
    private Instant at;
    private String state = "";
    private Instant downSince;
    private String reason = "";

    /** True if the node's row was deleted, and no node with this name has been online since. */
    private boolean isBetweenRows;

    NodeTimeline(NodeStatus node, Span window, List<Span> unwatched) {
        this.node = node;
        this.window = window;
        this.unknown = new ArrayList<>(unwatched);
        this.begin = window.from();
        this.at = window.from();
        this.downSince = window.from();
    }

    /**
     * Returns the history of the node.
     *
     * @param events the events of this node, and of deleted nodes with the same name
     */
    NodeHistory of(List<Event> events) {
        events.forEach(this::noteObservedLoss);
        events.forEach(this::follow);
        end();
        Span whole = new Span(begin, window.to());
        var availability = Availability.of(
                whole, unknown, List.of(), outages.stream().map(Outage::span).toList());
        return new NodeHistory(
                node.id(),
                node.name(),
                begin,
                availability.percent(),
                availability.down(),
                availability.unknown(),
                outages,
                unknown);
    }

    private void noteObservedLoss(Event event) {
        EventTimes.detail(event, EventTimes.LOSS_RECORDED)
                .ifPresent(recorded -> EventTimes.detail(event, EventTimes.LOSS_OBSERVED)
                        .ifPresent(observed -> observedLosses.put(recorded, observed)));
    }

    /** Returns the start of the absence that an event reports. */
    private Instant away(Event event) {
        Instant recorded = EventTimes.detail(event, "away").orElse(event.time());
        return observedLosses.getOrDefault(recorded, recorded);
    }

    private void follow(Event event) {
        if (event.type() == EventType.NODE_STATUS) {
            stateChanged(event);
        } else if (event.type() == EventType.TABLE_CHANGE) {
            String action = event.details().getOrDefault("action", "");
            if (action.equals("DELETE")) {
                deleted(event);
            } else if (action.equals("CREATE") && !isBetweenRows) {
                begin = event.time().isAfter(window.from()) ? event.time() : window.from();
                at = begin;
                state = UNKNOWN;
                outages.clear();
            }
        }
    }

    /**
     * Handles the deletion of the node's row from the node table. A gap follows until a node with the same name is
     * online again. The gap counts as downtime if the deleted instance was lost, and as unknown time otherwise.
     */
    private void deleted(Event event) {
        String turnover = event.details().getOrDefault("turnover", "");
        if (turnover.equals("LOST")) {
            state = state.isEmpty() ? ONLINE : state;
            down(NodeState.OFFLINE.word(), away(event), event.details().getOrDefault("reason", ""));
        } else if (!turnover.isEmpty() && state.equals(NodeState.LEFT.word())) {
            state = UNKNOWN; // the node left in a deployment or scale-down, which is not an outage
            at = downSince;
        } else if (!state.equals(UNKNOWN)) {
            if (isDown(state)) {
                outage(downSince, event.time(), true, reason);
            }
            at = state.isEmpty() ? at : event.time();
            state = UNKNOWN;
        }
        isBetweenRows = true;
    }

    private void stateChanged(Event event) {
        String to = event.details().getOrDefault("to", "");
        String from = event.details().getOrDefault("from", "");
        Instant away = away(event);
        if (state.isEmpty()) {
            begins(from, away);
        }
        if ("true".equals(event.details().get("stalled")) && !state.equals(UNKNOWN) && !isBetweenRows) {
            outage(away, event.time(), true, event.details().getOrDefault("reason", ""));
            state = ONLINE;
            at = event.time();
        } else if (to.equals(ONLINE)) {
            online(event.time());
        } else if (isDown(to)) {
            down(to, away, event.details().getOrDefault("reason", ""));
        }
    }

    /**
     * Sets the node's initial state. The first event reports a change from one state to another, and the initial state
     * is the state before that change.
     */
    private void begins(String from, Instant away) {
        state = from;
        if (isDown(from)) {
            downSince = away;
            reason = "";
        }
    }

    private void online(Instant time) {
        if (isDown(state)) {
            outage(downSince, time, true, reason);
        } else if (!state.equals(ONLINE)) {
            unknown.add(new Span(at, time));
        }
        state = ONLINE;
        at = time;
        isBetweenRows = false;
    }

    private void down(String to, Instant away, String why) {
        if (state.equals(ONLINE)) {
            downSince = away;
        } else if (!isDown(state)) {
            unknown.add(new Span(at, away));
            downSince = away;
        }
        state = to;
        reason = why;
    }

    /** Completes the history with the node's current state, if no event has reported that state. */
    private void end() {
        String now = node.state().word();
        if (state.isEmpty() && isDown(now)) {
            state = now;
            downSince = node.since();
            reason = node.reason();
        } else if (state.equals(ONLINE) && isDown(now)) {
            down(now, node.since(), node.reason());
        } else if (state.isEmpty() && !now.equals(UNKNOWN)) {
            state = ONLINE;
        }
        if (isDown(state)) {
            outage(downSince, window.to(), false, reason);
        } else if (!state.equals(ONLINE)) {
            unknown.add(new Span(at, window.to()));
        }
    }

    private void outage(Instant from, Instant to, boolean over, String why) {
        Span span = new Span(from, to).within(window);
        if (!span.length().isZero()) {
            outages.add(new Outage(span, over, why));
        }
    }

    private static boolean isDown(String word) {
        return word.equals(NodeState.OFFLINE.word()) || word.equals(NodeState.LEFT.word());
    }
}
