package io.arewealive.core.packages.records;

import io.arewealive.core.base.values.IpPrefix;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The definition of a package, which applies to all nodes.
 *
 * @param start the start timeout
 * @param stop the stop timeout, including the final status check. If it is unknown whether a node has exited, other
 *     nodes wait this much longer
 * @param status the timeout for a status check
 * @param pace the interval between status checks
 * @param prefer the names of the preferred nodes, most preferred first
 * @param failback whether the package returns to a preferred node when that node is available again
 * @param restarts how often a failed package is restarted on its node before another node takes over
 * @param addresses the virtual IP addresses at which clients reach the package
 * @param scripted whether there is a control script; a package without one consists only of its addresses
 * @param nodes the names of the nodes that may run the package; empty to allow every node that can run it
 * @param constraints the relations to other packages
 * @param freezes whether the package keeps running without a quorum, in which case no other node takes over
 * @param fences whether the control script can ensure that another node does not run the package
 * @param watchdog whether a host resets itself if it does not stop the package in time
 * @param agentsFirst whether the fence agents are tried first, with the watchdog as the fallback
 * @param ignoresLink whether the package stays on a node whose network interface for an address has no link
 * @param ping an address that a node must reach for its link to count as working
 */
public record PackageDefinition(
        Duration start,
        Duration stop,
        Duration status,
        Duration pace,
        List<String> prefer,
        boolean failback,
        RestartLimit restarts,
        List<ServiceAddress> addresses,
        boolean scripted,
        List<String> nodes,
        PlacementConstraints constraints,
        boolean freezes,
        boolean fences,
        boolean watchdog,
        boolean agentsFirst,
        boolean ignoresLink,
        Optional<IpPrefix> ping) {

    /** The defaults for control scripts. */
    public static final PackageDefinition DEFAULT = new PackageDefinition(
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            Duration.ofSeconds(20),
            Duration.ofSeconds(4),
            List.of(),
            false,
            RestartLimit.NONE,
            List.of(),
            true,
            List.of(),
            PlacementConstraints.NONE,
            false,
            false,
            false,
            false,
            false,
            Optional.empty());

    private static final int PREFERRED = 1_000;

    /** The time needed to remove a package's addresses, which is the shortest {@link #stopAllowance}. */
    static final Duration ADDRESSES_REMOVED = Duration.ofMillis(150);

    private static final Duration UNIT_STOP = Duration.ofSeconds(100);
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Copies the lists. */
    public PackageDefinition {
        prefer = List.copyOf(prefer);
        addresses = List.copyOf(addresses);
        nodes = List.copyOf(nodes);
    }

    /**
     * Returns the definition of a package that consists only of addresses.
     *
     * @param nodes the names of the nodes that may run the package, most preferred first; empty to allow every node
     *     that can run it
     */
    public static PackageDefinition of(
            List<ServiceAddress> addresses,
            List<String> nodes,
            PlacementConstraints constraints,
            boolean ignoresLink,
            Optional<IpPrefix> ping) {
        return new PackageDefinition(
                SECOND,
                Duration.ZERO,
                SECOND,
                SECOND,
                nodes,
                false,
                RestartLimit.NONE,
                addresses,
                false,
                nodes,
                constraints,
                false,
                false,
                false,
                false,
                ignoresLink,
                ping);
    }

    /**
     * Returns how long other nodes wait for the stop after the previous node's leadership has expired. This is the stop
     * timeout plus the time to launch the stop programs.
     */
    public Duration stopAllowance() {
        return scripted ? stop.plus(SECOND) : ADDRESSES_REMOVED;
    }

    /**
     * Returns true if a stop may continue beyond the stop timeout as a {@link SlowStop}. The package must have a
     * control script, and its stop timeout must be at least the default timeout for a systemd unit. A shorter timeout
     * is not extended, because an operator must have chosen it deliberately.
     */
    public boolean mayStopSlowly() {
        return scripted && stop.compareTo(UNIT_STOP) >= 0;
    }

    /** Returns how long a move to another node should take at most. */
    public Duration longestMove() {
        return stopAllowance().plus(start);
    }

    /** Returns a copy in which the function has been applied to all node names. */
    public PackageDefinition renamed(UnaryOperator<String> names) {
        return new PackageDefinition(
                start,
                stop,
                status,
                pace,
                prefer.stream().map(names).toList(),
                failback,
                restarts,
                addresses,
                scripted,
                nodes.stream().map(names).toList(),
                constraints,
                freezes,
                fences,
                watchdog,
                agentsFirst,
                ignoresLink,
                ping);
    }

    /** Returns the priority of a node in the election. */
    public int priorityOf(String node) {
        int place = prefer.indexOf(node);
        return place < 0 ? 0 : PREFERRED - place;
    }

    /** Returns the message for a node that reports its link as down. */
    public String describeLinkLoss() {
        return ping.map(each -> each.ip() + " does not answer, or ").orElse("")
                + "the network interface for its address has no link";
    }
}
