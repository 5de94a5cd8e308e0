package io.arewealive.internal.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The availability of a node, package or service in a period.
 *
 * @param percent the available time as a percentage of the known time, 0 to 100; empty if nothing is known
 * @param down the known downtime
 * @param unknown the time during which the state is unknown
 */
record Availability(OptionalDouble percent, Duration down, Duration unknown) {

    private static final double ALL = 100.0;

    /**
     * Calculates the availability.
     *
     * @param whole the period
     * @param unknown the spans without information; they may overlap each other and the other spans
     * @param excluded the spans that count neither as available nor as unavailable
     * @param outages the spans of downtime
     */
    static Availability of(Span whole, List<Span> unknown, List<Span> excluded, List<Span> outages) {
        List<Span> notCounted = within(whole, unknown);
        Duration unknownTime = Span.union(notCounted);
        notCounted.addAll(within(whole, excluded));
        Duration notCountedTime = Span.union(notCounted);
        List<Span> either = new ArrayList<>(notCounted);
        either.addAll(within(whole, outages));
        Duration down = Span.union(either).minus(notCountedTime);
        Duration known = whole.length().minus(notCountedTime);
        OptionalDouble percent = known.isZero()
                ? OptionalDouble.empty()
                : OptionalDouble.of(ALL * known.minus(down).toMillis() / Math.max(1, known.toMillis()));
        return new Availability(percent, down, unknownTime);
    }

    private static List<Span> within(Span whole, List<Span> spans) {
        List<Span> cut = new ArrayList<>();
        spans.forEach(span -> cut.add(span.within(whole)));
        return cut;
    }
}
