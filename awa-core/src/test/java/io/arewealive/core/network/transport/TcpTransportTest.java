package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.network.ProtocolStack;
import io.arewealive.core.network.frames.FramePolicy;
import io.arewealive.core.network.frames.ProtocolListener;
import io.arewealive.core.network.peers.TableRoutes;
import io.arewealive.core.network.peers.ViewMode;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.core.security.HostResolver;
import io.arewealive.node.NodeId;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TcpTransportTest {

    /** Peers that are not members get only a small share of the CPU, and their connections may be closed to make room. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recognizesMemberWhetherItsAddressArrivesBeforeOrAfterTheView(boolean addressFirst) throws Exception {
        var threads = new ChannelThreads("n", new Threads("n", System::nanoTime));
        var routes = new TableRoutes(
                NodeId.random(), new HostResolver("127.0.0.1"), Runnable::run, System::nanoTime, Duration.ZERO);
        var transport = new TcpTransport(
                mock(ProtocolListener.class),
                threads,
                new FramePolicy(),
                Optional.empty(),
                routes,
                new ViewMode(),
                to -> {});
        ProtocolStack.configure(transport, threads);
        transport.setUpProtocol(mock(Protocol.class));
        transport.getThreadPool().init();
        transport.init();
        try {
            Address member = UUID.randomUUID();
            var place = new IpAddress(InetAddress.getLoopbackAddress(), 7_801);
            var other = new IpAddress(InetAddress.getLoopbackAddress(), 7_802);
            var view = new Event(Event.VIEW_CHANGE, View.create(member, 1, member));

            if (!addressFirst) {
                transport.down(view);
            }
            transport.addPhysicalAddressToCache(member, place, true);
            transport.addPhysicalAddressToCache(UUID.randomUUID(), other, true);
            if (addressFirst) {
                transport.down(view);
            }

            assertTrue(transport.isMember(place));
            assertFalse(transport.isMember(other));
        } finally {
            transport.destroy();
        }
    }
}
