package io.arewealive.core.packages.records;

import java.util.List;

/**
 * The facts that a node reports about its ability to run a package. No safety guarantee depends on them.
 *
 * @param resources the agents in the node's package file, in order; empty if unknown. Parameters are omitted, because
 *     they may be secret or may differ on purpose
 * @param link the state of the network interfaces for the addresses
 * @param canKeep true if the node's version supports {@link Presence.State#KEPT}
 * @param history the findings of the node's current process
 */
public record HostFacts(String resources, Link link, boolean canKeep, History history) {
    /** The facts of a node that has reported none, for example because it runs an earlier version. */
    public static final HostFacts UNKNOWN = new HostFacts("", Link.UNKNOWN, false);

    /** Whether clients can reach the addresses on a node. */
    public enum Link {
        UNKNOWN,
        UP,
        DOWN
    }

    /**
     * The findings from earlier calls on a node.
     *
     * @param hasFailedStart true if the last start on the node has failed
     * @param seesOtherRun true if the node's status command reports a running package, but may be seeing the run on
     *     another host
     * @param pendingAddresses the addresses that were added to the definition after the current run started
     */
    public record History(boolean hasFailedStart, boolean seesOtherRun, List<String> pendingAddresses) {
        public static final History NONE = new History(false, false, List.of());

        /** Copies the list. */
        public History {
            pendingAddresses = List.copyOf(pendingAddresses);
        }
    }

    public HostFacts(String resources, Link link, boolean canKeep) {
        this(resources, link, canKeep, History.NONE);
    }

    public HostFacts with(History other) {
        return new HostFacts(resources, link, canKeep, other);
    }
}
