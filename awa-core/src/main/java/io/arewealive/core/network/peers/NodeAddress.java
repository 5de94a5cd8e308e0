package io.arewealive.core.network.peers;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;

/**
 * The JGroups address of one incarnation of a node.
 *
 * <p>Its 128 bits are random, so a restarted node is never mistaken for its previous process. The node id and the
 * incarnation are part of the address, so a view identifies its members.
 *
 * @param address the address in JGroups
 * @param node the id of the node
 * @param incarnation identifies one startup of the node
 */
public record NodeAddress(Address address, NodeId node, long incarnation) {

    private static final byte[] KEY = "awa".getBytes(StandardCharsets.US_ASCII);

    /** Creates a new address for this incarnation of a node. */
    public static ExtendedUUID create(NodeId node, long incarnation) {
        return identifying(ExtendedUUID.randomUUID(), node, incarnation);
    }

    /**
     * Returns a wildcard address that matches any incarnation of the given node. Other nodes ignore messages to this
     * address.
     */
    static ExtendedUUID ofAnyStart(NodeId node) {
        UUID id = node.value();
        return identifying(new ExtendedUUID(id.getMostSignificantBits(), id.getLeastSignificantBits()), node, 0);
    }

    private static ExtendedUUID identifying(ExtendedUUID address, NodeId node, long incarnation) {
        byte[] value =
                new WireWriter(24).uuid(node.value()).i64(incarnation).toBytes().array();
        return address.put(KEY.clone(), value);
    }

    /** Returns true if this is a wildcard address from {@link #ofAnyStart}. */
    public boolean isAnyStart() {
        return incarnation == 0 && address.equals(ofAnyStart(node));
    }

    /** Returns the node that an address belongs to; empty if the address does not contain one. */
    public static Optional<NodeAddress> of(Address address) {
        if (!(address instanceof ExtendedUUID extended)) {
            return Optional.empty();
        }
        byte[] value = extended.get(KEY);
        if (value == null) {
            return Optional.empty();
        }
        try {
            WireReader in = new WireReader(value, 0, value.length);
            NodeAddress found = new NodeAddress(address, new NodeId(in.uuid()), in.i64());
            in.expectEnd();
            return Optional.of(found);
        } catch (WireException e) {
            return Optional.empty();
        }
    }
}
