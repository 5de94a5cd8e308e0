package io.arewealive.core.packages.records;

import java.util.List;

/**
 * What a node reports about its fitness for a package. No safety depends on it.
 *
 * @param resources the agents in its file, in their order; empty if unknown. Parameters are omitted: they may be secret, or differ on purpose
 * @param link the state of the network interfaces for the addresses
 * @param canKeep whether its version knows {@link Presence.State#KEPT}
 * @param history what its current process has found out
 */
public record HostFacts(String resources, Link link, boolean canKeep, History history) {
    /** The facts of a node that has reported none, such as one of an earlier version. */
    public static final HostFacts UNKNOWN = new HostFacts("", Link.UNKNOWN, false);

    /** Whether clients can reach the addresses on a node. */
    public enum Link {
        UNKNOWN,
        UP,
        DOWN
    }

    /**
     * What follows from earlier calls on a node.
     *
     * @param hasFailedStart whether its last start has failed
     * @param seesOtherRun whether its status command reports a run that may be that of another host
     * @param pendingAddresses the addresses that were defined after its current run had begun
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
