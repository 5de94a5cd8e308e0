package io.arewealive.core.settings.types;

import io.arewealive.core.base.values.Units;
import java.time.Duration;
import java.util.List;

/**
 * The retention limits for stored events. Events that exceed the age or the count are deleted.
 *
 * @param age how long an event is kept
 * @param count how many events of each stream are kept
 */
public record EventRetention(Duration age, int count) {

    public static final ValueType<EventRetention> TYPE = new ValueType<>(
            "a duration and a number, such as 90d, 100000",
            EventRetention::parse,
            kept -> Units.format(kept.age) + "," + kept.count);

    private static final ValueType<Duration> AGE = ValueTypes.duration("1s", "36500d");
    private static final ValueType<Integer> COUNT = ValueTypes.count(1, 10_000_000);

    private static EventRetention parse(String text) {
        List<String> parts = ValueTypes.split(text);
        if (parts.size() != 2) {
            throw new IllegalArgumentException("\"" + text + "\" must be a duration and a number, such as 90d, 100000");
        }
        return new EventRetention(AGE.parse(parts.get(0)), COUNT.parse(parts.get(1)));
    }
}
