package io.arewealive.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The placement history of a package or leadership, or the state history of a service or check. A service or check
 * counts as placed while it is running.
 *
 * @param kind {@code package}, {@code leadership}, {@code service} or {@code check}
 * @param name the name of the package, leadership, service or check
 * @param since the start of the whole history, or the time of the first known state if that is later
 * @param availability the time placed on a node as a percentage of the known time, 0 to 100, excluding intentional
 *     stops; empty if nothing is known
 * @param down the known time without a placement, excluding intentional stops
 * @param unknown the time during which the placement is unknown
 * @param periods all periods in ascending order
 */
public record PlacementHistory(
        String kind,
        String name,
        Instant since,
        OptionalDouble availability,
        Duration down,
        Duration unknown,
        List<PlacementPeriod> periods) {

    /** Copies the list. */
    public PlacementHistory {
        periods = List.copyOf(periods);
    }

    /**
     * Returns true for a service or a check. Services and checks do not move, so only the periods in which they did not
     * run are relevant.
     */
    public boolean isService() {
        return kind.equals(MonitoredTarget.SERVICE) || kind.equals(MonitoredTarget.CHECK);
    }

    /** Returns the number of periods without a placement, excluding intentional stops. */
    public long outages() {
        return periods.stream()
                .filter(stay -> stay.place() == PlacementPeriod.Place.NOWHERE)
                .count();
    }

    /**
     * Creates a history, and derives its availability from the periods. Intentional stops count neither as uptime nor
     * as downtime.
     */
    static PlacementHistory of(
            String kind, String name, Span whole, List<Span> unknown, List<PlacementPeriod> periods) {
        var availability = Availability.of(
                whole,
                unknown,
                spans(periods, PlacementPeriod.Place.STOPPED),
                spans(periods, PlacementPeriod.Place.NOWHERE));
        return new PlacementHistory(
                kind, name, whole.from(), availability.percent(), availability.down(), availability.unknown(), periods);
    }

    private static List<Span> spans(List<PlacementPeriod> periods, PlacementPeriod.Place place) {
        return periods.stream()
                .filter(period -> period.place() == place)
                .map(PlacementPeriod::span)
                .toList();
    }
}
