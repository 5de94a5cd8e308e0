package io.arewealive.jconsole;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest reading, together with the last known status and its age.
 *
 * <p>The age is measured on the local monotonic clock, from the first reading of a status. A wrong clock on the node
 * therefore has no effect, and a node that keeps returning the same status becomes stale.
 *
 * @param view the last known status of the selected node; null if there is none yet
 * @param receivedNanos when that status was first read
 */
record TabState(Reading latest, @Nullable ClusterView view, long receivedNanos) {

    /** A node publishes a new status about once a second. */
    private static final Duration STALE_AFTER = Duration.ofSeconds(10);

    /** Returns the state before the first reading of a node. */
    static TabState waitingFor(List<NodeName> nodes, @Nullable NodeName node) {
        return new TabState(Reading.failed(nodes, node, Verdict.UNKNOWN, "Waiting for the JVM to respond."), null, 0);
    }

    TabState after(Reading reading, long nowNanos) {
        ClusterView next = reading.view();
        if (next == null) {
            return new TabState(reading, view, receivedNanos);
        }
        boolean isSameStatus = view != null && view.takenAt().equals(next.takenAt());
        return new TabState(reading, next, isSameStatus ? receivedNanos : nowNanos);
    }

    Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - receivedNanos);
    }

    Headline headline(long nowNanos) {
        Headline headline = latest.headline();
        if (headline.isCurrent() && age(nowNanos).compareTo(STALE_AFTER) > 0) {
            return new Headline(
                    Verdict.STALE,
                    "The node has stopped reporting, so the health of the cluster is unknown."
                            + " Check whether the process hangs or the network is down, or connect to another node.");
        }
        return headline;
    }
}
