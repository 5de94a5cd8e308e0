package io.arewealive.snmp.agent;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The address on which an agent listens.
 *
 * @param host a local address; {@code 0.0.0.0} and {@code ::} stand for all local addresses
 * @param port the configured port; if empty, the first free port from 1161 to 1170 is used
 */
public record ListenAddress(String host, OptionalInt port) {

    /** The first port to try if none is configured. */
    static final int DEFAULT_PORT = 1161;

    private static final int LAST_PORT = 1170;

    /** Returns the ports to try, in order. */
    List<Integer> candidates() {
        return IntStream.rangeClosed(port.orElse(DEFAULT_PORT), port.orElse(LAST_PORT))
                .boxed()
                .toList();
    }

    /** Returns the error message, including the remedy, for when all {@link #candidates} are in use. */
    String describeInUse() {
        return "UDP port " + (port.isPresent() ? "" : DEFAULT_PORT + " to ") + port.orElse(LAST_PORT) + " on " + host
                + " is in use; set awa.snmp.port to a free one, or end the process that uses it";
    }
}
