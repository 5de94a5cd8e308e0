package io.arewealive.internal.history;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.history.PlacementPeriod.Place;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the placement history of a package or leadership from the events. If a node is killed, no event reports that
 * the node has lost its packages and leaderships. This class therefore assumes that their placements ended when the
 * node went down.
 */
final class PlacementTimeline {

    private final CurrentPlacement placement;
    private final Span window;
    private final Map<String, List<Outage>> outages;
    private final List<PlacementPeriod> periods = new ArrayList<>();
    private Optional<PlacementPeriod> now = Optional.empty();
    private boolean isFirst = true;

    /**
     * Creates a timeline for one package or leadership.
     *
     * @param outages the outages of each node, by node name
     */
    PlacementTimeline(CurrentPlacement placement, Span window, Map<String, List<Outage>> outages) {
        this.placement = placement;
        this.window = window;
        this.outages = outages;
    }

    PlacementHistory of(List<Event> events, List<Span> unwatched) {
        for (Event event : events) {
            boolean leads = event.type() == EventType.MASTER || event.type() == EventType.LEADERSHIP;
            if (leads && event.subject().equals(placement.leadership())) {
                elected(event);
                isFirst = false;
            } else if (placement.isPackage()
                    && event.type() == EventType.PACKAGE
                    && event.subject().equals(placement.name())) {
                stateChanged(event);
                isFirst = false;
            }
        }
        end();
        Instant since = periods.isEmpty() ? window.to() : periods.get(0).span().from();
        return PlacementHistory.of(
                placement.kind(), placement.name(), new Span(since, window.to()), unwatched, periods);
    }

    /** Handles an election, in which either another node or the same node was elected. */
    private void elected(Event event) {
        String before = event.details().getOrDefault("before", "");
        if (isFirst && !before.isEmpty()) {
            begin(window.from(), Place.SOMEWHERE, before, "");
        }
        endPlacement(event.time());
        if (!placement.isPackage()) {
            begin(event.time(), Place.SOMEWHERE, event.details().getOrDefault("leader", ""), "");
        }
    }

    /** Handles a state change of a package. */
    private void stateChanged(Event event) {
        String node = event.details().getOrDefault("node", "");
        String state = event.details().getOrDefault("state", "");
        boolean ran = List.of("degraded", "halting", "failing").contains(state);
        if (isFirst && ran) {
            begin(window.from(), Place.SOMEWHERE, node, "");
        }
        switch (state) {
            case "running", "degraded" -> begin(event.time(), Place.SOMEWHERE, node, "");
            case "starting" -> {}
            default -> {
                boolean wanted = !event.details().getOrDefault("wanted", "run").equals("stop");
                begin(event.time(), wanted ? Place.NOWHERE : Place.STOPPED, "", wanted ? event.message() : "");
            }
        }
    }

    /**
     * Closes the current placement, for which no event reported an end. The placement ends at the given time, or
     * earlier if its node went down before that time.
     */
    private void endPlacement(Instant time) {
        Optional<PlacementPeriod> had = now.filter(stay -> stay.place() == Place.SOMEWHERE);
        if (had.isPresent()) {
            Optional<Outage> loss = outages.getOrDefault(had.get().node(), List.of()).stream()
                    .filter(outage ->
                            !outage.span().from().isBefore(had.get().span().from()))
                    .filter(outage -> outage.span().from().isBefore(time))
                    .max(Comparator.comparing(outage -> outage.span().from()));
            begin(
                    loss.map(outage -> outage.span().from()).orElse(time),
                    Place.NOWHERE,
                    "",
                    had.get().node()
                            + loss.map(outage -> ": " + outage.reason()).orElse(" released it"));
        }
    }

    private void begin(Instant time, Place place, String node, String reason) {
        if (now.filter(stay -> stay.place() == place && stay.node().equals(node))
                .isPresent()) {
            return;
        }
        close(time, true);
        now = Optional.of(new PlacementPeriod(new Span(time, time), false, place, node, reason));
    }

    private void close(Instant time, boolean over) {
        now.ifPresent(stay -> {
            Span span = new Span(stay.span().from(), time).within(window);
            if (!span.length().isZero()) {
                periods.add(new PlacementPeriod(span, over, stay.place(), stay.node(), stay.reason()));
            }
        });
    }

    /** Completes the history with the current placement, if no event has reported that placement. */
    private void end() {
        if (now.isEmpty()) {
            placement
                    .node()
                    .ifPresentOrElse(
                            node -> begin(window.from(), Place.SOMEWHERE, node, ""),
                            () -> begin(window.from(), placement.isStopped() ? Place.STOPPED : Place.NOWHERE, "", ""));
        } else if (placement.node().isEmpty() && !placement.isStopped()) {
            endPlacement(window.to());
        }
        close(window.to(), false);
    }
}
