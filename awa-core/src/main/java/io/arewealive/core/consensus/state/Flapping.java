package io.arewealive.core.consensus.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects nodes that change between online and not online too often. As in Nagios, two thresholds over a sliding
 * history prevent the result itself from flapping ("Detection and Handling of State Flapping", Nagios Core 4
 * documentation). The history covers a period of time instead of a number of checks, because nodes are not polled.
 *
 * <ol>
 *   <li>Flapping starts with the {@value #START_THRESHOLD}th change within the window: lost, back, lost, back, lost.
 *   <li>Flapping stops when fewer than {@value #STOP_THRESHOLD} changes lie within the window.
 *   <li>A stall within two minutes of the previous change is not counted, because a JVM that starts under a CPU limit
 *       stalls several times.
 * </ol>
 *
 * <p>Immutable.
 *
 * @param flapping whether the node is flapping
 * @param changes the log timestamps of the latest changes, in ascending order
 */
public record Flapping(boolean flapping, List<Long> changes) {

    public static final Duration WINDOW = Duration.ofMinutes(10);
    public static final int START_THRESHOLD = 5;
    static final int STOP_THRESHOLD = 2;
    private static final Duration BURST = Duration.ofMinutes(2);

    /** The history of a node whose state has not changed. */
    public static final Flapping NONE = new Flapping(false, List.of());

    public Flapping {
        changes = List.copyOf(changes);
    }

    /** Returns the history after a change at this time. */
    public Flapping withChange(long timeMillis) {
        List<Long> kept = new ArrayList<>(recentChanges(timeMillis));
        kept.add(timeMillis);
        boolean now = flapping || kept.size() >= START_THRESHOLD;
        return new Flapping(now, kept.subList(Math.max(0, kept.size() - START_THRESHOLD), kept.size()));
    }

    /**
     * Returns the history after the node has returned from a stall. A stall is a loss during which the process kept
     * running and no alert was raised. If the stall began shortly after the previous change, neither the loss nor the
     * return is counted.
     */
    Flapping withEndOfStall(long lossMillis, long timeMillis) {
        int last = changes.size() - 1;
        boolean isInBurst = !flapping
                && last > 0
                && changes.get(last) == lossMillis
                && lossMillis - changes.get(last - 1) < BURST.toMillis();
        return isInBurst ? new Flapping(false, changes.subList(0, last)) : withChange(timeMillis);
    }

    /** Returns true if the node is marked as flapping but has become stable by the given time. */
    public boolean isSteady(long timeMillis) {
        return flapping && recentChanges(timeMillis).size() < STOP_THRESHOLD;
    }

    private List<Long> recentChanges(long timeMillis) {
        return changes.stream()
                .filter(at -> timeMillis - at < WINDOW.toMillis())
                .toList();
    }
}
