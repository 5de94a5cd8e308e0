package io.arewealive.internal.history;

import io.arewealive.event.Event;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.history.PlacementPeriod.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Derives the state history of a service or check from the events. Each event also contains the previous state. */
final class ServiceTimeline {

    private static final String CODE = "code";
    private static final Set<String> UNCLEAR = Set.of(StateCode.UNKNOWN.code(), StateCode.NO_HEARTBEAT.code());
    /** The assumed maximum difference between the clocks of nodes. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(2);

    private final MonitoredTarget target;
    private final Span window;
    private final List<PlacementPeriod> periods = new ArrayList<>();
    private final List<Span> unknownPeriods = new ArrayList<>();
    private Instant since;

    ServiceTimeline(MonitoredTarget target, Span window) {
        this.target = target;
        this.window = window;
        this.since = window.from();
    }

    PlacementHistory of(List<Event> events, List<Span> unwatched) {
        Instant begin = target.first().filter(window.from()::isBefore).orElse(window.from());
        // Skip events from before the target was first monitored. They belong to an earlier target with the same name.
        List<Event> mine = events.stream()
                .filter(event -> event.type() == target.type()
                        && event.subject().equals(target.name())
                        && event.details().containsKey(CODE)
                        && (target.first().isEmpty()
                                || !event.time().isBefore(target.first().get().minus(MAX_CLOCK_DIFFERENCE))))
                .toList();
        since = begin;
        Map<String, String> before = Map.of();
        for (Event event : mine) {
            String was = before.getOrDefault(CODE, event.details().getOrDefault("previous_code", ""));
            if (was.isEmpty()) { // the previous state is unknown
                since = event.time().isAfter(since) ? event.time() : since;
            } else {
                end(event.time(), true, was, before);
            }
            before = event.details();
        }
        end(window.to(), false, before.getOrDefault(CODE, target.code().code()), before);
        List<Span> notKnown = new ArrayList<>(unwatched);
        notKnown.addAll(unknownPeriods);
        return PlacementHistory.of(target.kind(), target.name(), new Span(begin, window.to()), notKnown, periods);
    }

    /**
     * Adds the period that ends at the given time. The period counts as an intentional stop if the target was not
     * running and {@code details} contains a {@code cause}. That detail gives a reason why no alert is needed, such as
     * maintenance.
     */
    private void end(Instant time, boolean over, String code, Map<String, String> details) {
        Span span = new Span(since, time).within(window);
        since = time.isAfter(since) ? time : since;
        if (span.length().isZero()) {
            return;
        }
        if (details.containsKey("flapping") || UNCLEAR.contains(code)) { // the actual state was not reported
            unknownPeriods.add(span);
            return;
        }
        boolean runs = code.equals(StateCode.RUNNING.code());
        String why = StateCode.find(code).map(StateCode::text).orElse(code);
        Place place = runs ? Place.SOMEWHERE : details.containsKey("cause") ? Place.STOPPED : Place.NOWHERE;
        periods.add(new PlacementPeriod(span, over, place, runs ? target.host() : "", runs ? "" : why));
    }
}
