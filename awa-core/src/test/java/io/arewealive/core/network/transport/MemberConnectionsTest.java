package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.node.NodeId;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberConnectionsTest {
    private final NodeId node = NodeId.random();
    private final Address peer = new IpAddress(InetAddress.getLoopbackAddress(), 7_801);
    private final OnePeer transport = new OnePeer();
    private final MemberConnections connections = new MemberConnections(transport);

    MemberConnectionsTest() {
        transport.addresses.add(NodeAddress.create(node, 1));
        setInView(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closesConnectionOnlyWhenNodeIsLost(boolean isInView) {
        setInView(isInView);
        assertEquals(List.of(), transport.disconnected);

        lose(node);

        assertEquals(List.of(peer), transport.disconnected);
    }

    @Test
    void closesConnectionOfNodeThatIsLostAgainBeforeTheViewsHaveMerged() {
        setInView(false);
        lose(node);
        transport.disconnected.clear(); // it has connected again
        connections.setLost(Set.of());

        lose(node);

        assertEquals(List.of(peer), transport.disconnected);
    }

    @Test
    void keepsConnectionOfNodeThatHasReturnedToTheView() {
        setInView(false);
        assertFalse(connections.isMember(peer));

        setInView(true);

        assertTrue(connections.isMember(peer));
        assertEquals(List.of(), transport.disconnected);
    }

    @Test
    void keepsConnectionIfAnotherNodeListensThereNow() {
        transport.addresses.add(NodeAddress.create(NodeId.random(), 1));

        setInView(false);
        lose(node);

        assertEquals(List.of(), transport.disconnected);
    }

    private void setInView(boolean isInView) {
        transport.isInView = isInView;
        connections.update();
    }

    private void lose(NodeId lost) {
        assertEquals(Set.of(lost), connections.setLost(Set.of(lost)));
        connections.closeLost(Set.of(lost));
    }

    private final class OnePeer implements MemberConnections.Connections {
        private final Set<Address> addresses = new HashSet<>();
        private final List<Address> disconnected = new ArrayList<>();
        private boolean isInView;

        @Override
        public List<Address> peersOf(Set<NodeId> nodes) {
            return nodes.contains(node) ? List.of(peer) : List.of();
        }

        @Override
        public List<Address> memberPeers() {
            return isInView ? List.of(peer) : List.of();
        }

        @Override
        public Set<Address> addressesAt(Address place) {
            return addresses;
        }

        @Override
        public boolean isConnectedTo(Address place) {
            return !disconnected.contains(place);
        }

        @Override
        public void disconnect(Address place) {
            disconnected.add(place);
        }
    }
}
