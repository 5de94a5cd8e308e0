package io.arewealive.core.network.peers;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jgroups.Address;

/**
 * Detects a node that wants to join with the node id of a running member.
 *
 * <p>This happens if the joining node's data directory is a copy, or was restored from a backup while the original
 * cluster is still running. A restarted node is not mistaken for a duplicate, because the connection to its previous
 * process has closed.
 */
public final class DuplicateNodes {

    /**
     * The advice in the error message for a duplicate node. It suggests no deletion, because the restored data may be
     * the only copy.
     */
    public static final String REMEDY =
            "its data directory is a copy, or was restored while the original cluster is still running: to keep this server,"
                    + " stop the other server (after a restore, all servers of the original cluster) and start this one again;"
                    + " otherwise give this server another directory";

    private final Predicate<Address> isAlive;
    private final Function<Address, String> placeOf;

    public DuplicateNodes(Predicate<Address> isAlive, Function<Address, String> placeOf) {
        this.isAlive = isAlive;
        this.placeOf = placeOf;
    }

    /** Returns the reason to reject the joining node; empty if it may join. */
    Optional<String> rejectionReason(Address newcomer, Collection<Address> members, Address self) {
        return NodeAddress.of(newcomer)
                .flatMap(wanted -> members.stream()
                        .filter(member -> !member.equals(newcomer))
                        .filter(member -> NodeAddress.of(member)
                                .filter(there -> there.node().equals(wanted.node()))
                                .isPresent())
                        .filter(member -> member.equals(self) || isAliveElsewhere(member, newcomer))
                        .findFirst()
                        .map(member ->
                                "the node id " + wanted.node() + " is in use by the process at " + placeOf.apply(member)
                                        + ", so the one at " + placeOf.apply(newcomer)
                                        + " is rejected; " + REMEDY));
    }

    /**
     * Returns true if the member is still running at a different address than the new node. A member at the same
     * address must have exited, because only one process can listen there.
     */
    private boolean isAliveElsewhere(Address member, Address newcomer) {
        return isAlive.test(member) && !placeOf.apply(member).equals(placeOf.apply(newcomer));
    }
}
