package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Parameter;
import java.time.Duration;

/**
 * The timeout parameter of operations.
 *
 * @param defaultTimeout the timeout that applies if the argument is 0 or the overload has no timeout parameter
 * @param maxTimeout the longest timeout that is accepted
 */
record Timeouts(Duration defaultTimeout, Duration maxTimeout) {

    private static final String NAME = "timeoutMillis";

    /** The timeouts of operations that query all nodes. */
    static final Timeouts ASK = new Timeouts(Duration.ofSeconds(2), Duration.ofMinutes(1));

    /** The timeouts of operations that use the replicated log. */
    static final Timeouts LOG = new Timeouts(Duration.ofSeconds(5), Duration.ofMinutes(10));

    Parameter parameter() {
        return Parameter.number(
                NAME,
                "milliseconds",
                "How long to wait, 1 to " + maxTimeout.toMillis() + "; 0 for " + defaultTimeout.toMillis() + ".");
    }

    Duration read(Arguments arguments) {
        long millis = arguments.has(NAME) ? arguments.number(NAME) : 0;
        if (millis < 0 || millis > maxTimeout.toMillis()) {
            throw new IllegalArgumentException(NAME + " " + millis + " must lie between 1 and " + maxTimeout.toMillis()
                    + ", or be 0 for " + defaultTimeout.toMillis());
        }
        return millis == 0 ? defaultTimeout : Duration.ofMillis(millis);
    }
}
