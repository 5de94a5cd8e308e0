package io.arewealive.history;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The placements of a package or leadership, or the states of a service or check.
 *
 * @param kind {@code package}, {@code leadership}, {@code service} or {@code check}
 * @param name its name
 * @param since the start of its history: that of the whole history, or its first known state
 * @param availability the percentage of the known time in which a node held it, 0 to 100, excluding the time in which it was stopped on
 *     purpose; empty if nothing is known
 * @param down the known time in which no node held it although one should have
 * @param unknown the time for which its placement is unknown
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

    /** Returns whether it is a service or a check. These do not move, so only the times in which they did not run are relevant. */
    public boolean isService() {
        return kind.equals(MonitoredTarget.SERVICE) || kind.equals(MonitoredTarget.CHECK);
    }

    /** Returns the number of periods in which no node held it. */
    public long outages() {
        return periods.stream()
                .filter(stay -> stay.place() == PlacementPeriod.Place.NOWHERE)
                .count();
    }

    /** Derives the availability from the periods. Those in which it was stopped on purpose do not count. */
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
