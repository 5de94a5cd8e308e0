package io.arewealive.internal.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A period of time.
 *
 * @param from the start
 * @param to the end, which is never before the start
 */
public record Span(Instant from, Instant to) {

    /**
     * Sets the end to the start if the end is earlier than the start. Clock differences between nodes can cause such an
     * end.
     */
    public Span {
        to = to.isBefore(from) ? from : to;
    }

    /** Returns the duration. */
    public Duration length() {
        return Duration.between(from, to);
    }

    /** Returns the intersection with another period; its duration is zero if they do not overlap. */
    public Span within(Span other) {
        Instant begin = from.isBefore(other.from) ? other.from : from;
        Instant end = to.isAfter(other.to) ? other.to : to;
        return new Span(begin, end);
    }

    /** Returns the total duration of all periods, counting overlaps once. */
    public static Duration union(List<Span> spans) {
        List<Span> sorted = new ArrayList<>(spans);
        sorted.sort(Comparator.comparing(Span::from));
        Duration sum = Duration.ZERO;
        Instant end = Instant.MIN;
        for (Span span : sorted) {
            Instant begin = span.from.isBefore(end) ? end : span.from;
            if (span.to.isAfter(begin)) {
                sum = sum.plus(Duration.between(begin, span.to));
                end = span.to;
            }
        }
        return sum;
    }
}
