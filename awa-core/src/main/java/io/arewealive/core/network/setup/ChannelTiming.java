package io.arewealive.core.network.setup;

import java.time.Duration;
import java.util.Objects;

/**
 * Timeouts and intervals for joining, merging and connecting. They do not affect failure detection.
 *
 * @param join how long a starting node waits for its admission before it asks again. The node waits ten times as long
 *     for a first discovery response
 * @param mergeMin the minimum interval between two searches for other partitions of the cluster
 * @param mergeMax the usual interval between two searches; a partitioned cluster merges within about three such
 *     intervals
 * @param merge the timeout of a merge
 * @param connect the timeout for connecting to one address
 * @param handshake the timeout for each step of a handshake
 * @param resuspect the interval after which a suspicion without effect is repeated
 */
public record ChannelTiming(
        Duration join,
        Duration mergeMin,
        Duration mergeMax,
        Duration merge,
        Duration connect,
        Duration handshake,
        Duration resuspect) {

    /** For nodes in one data center. */
    public static final ChannelTiming DEFAULT = ofMillis(400, 400, 1_000, 2_000, 300, 1_500, 1_000);

    /** For nodes on one switch with low and stable latency. */
    public static final ChannelTiming FAST = ofMillis(200, 150, 400, 1_000, 250, 250, 400);

    /** For nodes at several sites. */
    public static final ChannelTiming WAN = ofMillis(1_500, 1_000, 3_000, 5_000, 2_000, 2_000, 3_000);

    /** Validates the values. */
    public ChannelTiming {
        requirePositive(join, "join");
        requirePositive(mergeMin, "mergeMin");
        requirePositive(mergeMax, "mergeMax");
        requirePositive(merge, "merge");
        requirePositive(connect, "connect");
        requirePositive(handshake, "handshake");
        requirePositive(resuspect, "resuspect");
        if (mergeMin.compareTo(mergeMax) >= 0) {
            throw new IllegalArgumentException("mergeMin " + mergeMin + " is not below mergeMax " + mergeMax);
        }
    }

    /**
     * Returns the timing of a profile.
     *
     * @throws IllegalArgumentException if there is no profile with this name
     */
    public static ChannelTiming of(String profile) {
        return switch (profile) {
            case "default" -> DEFAULT;
            case "fast" -> FAST;
            case "wan" -> WAN;
            default ->
                throw new IllegalArgumentException("there is no profile \"" + profile + "\"; use default, fast or wan");
        };
    }

    /** Returns the interval at which former members are contacted. */
    public Duration callInterval() {
        return mergeMax.dividedBy(5);
    }

    /**
     * Returns the maximum time until a cluster connects to a former member that is listening again. It includes one
     * connect timeout, because an attempt that began just before may have to time out first.
     */
    public Duration firstConnection() {
        return connect.plus(callInterval());
    }

    /**
     * Returns the maximum time until this node receives a first message from a running node that knows this node's
     * address. The time is based on the periodic search for missing nodes, which each node runs at intervals of at most
     * 1.5 times {@code mergeMax}.
     */
    public Duration firstMessage() {
        return mergeMax.multipliedBy(2);
    }

    private static ChannelTiming ofMillis(
            long join, long mergeMin, long mergeMax, long merge, long connect, long handshake, long resuspect) {
        return new ChannelTiming(
                Duration.ofMillis(join),
                Duration.ofMillis(mergeMin),
                Duration.ofMillis(mergeMax),
                Duration.ofMillis(merge),
                Duration.ofMillis(connect),
                Duration.ofMillis(handshake),
                Duration.ofMillis(resuspect));
    }

    private static void requirePositive(Duration duration, String name) {
        if (Objects.requireNonNull(duration, name).toMillis() <= 0) {
            throw new IllegalArgumentException(name + " is " + duration + "; it must be at least 1 ms");
        }
    }
}
