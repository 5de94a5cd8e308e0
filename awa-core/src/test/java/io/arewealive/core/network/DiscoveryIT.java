package io.arewealive.core.network;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** How nodes discover each other. */
@EnabledOnOs(OS.LINUX)
class DiscoveryIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    /** With these timeouts, a node that waits for another one waits longer than {@link #SOON}. */
    private static final ChannelTiming LONG_TIMEOUTS = new ChannelTiming(
            SOON.multipliedBy(2),
            Duration.ofSeconds(1),
            Duration.ofSeconds(3),
            Duration.ofSeconds(5),
            SOON.multipliedBy(2),
            Duration.ofSeconds(2),
            Duration.ofSeconds(3));

    @Test
    @Tag("A5")
    void findsTheOneLiveAddressAmongRefusingAndSilentOnes() throws Exception {
        List<Integer> refusing = Ports.free(2);
        try (SilentPort silent = new SilentPort();
                SilentPort silentToo = new SilentPort();
                TestChannels all = new TestChannels(ChannelTiming.DEFAULT)) {
            List<Integer> ports = Ports.free(2);
            all.add(all.options().listenOn("127.0.0.1", ports.get(0), true));
            all.add(all.options()
                    .listenOn("127.0.0.1", ports.get(1), true)
                    .withPeers(List.of(
                            "127.0.0.1:" + silent.port(),
                            "127.0.0.1:" + refusing.get(0),
                            "127.0.0.1:" + silentToo.port(),
                            "127.0.0.1:" + refusing.get(1),
                            "127.0.0.1:" + ports.get(0))));
            all.open(0);
            await().atMost(SOON).until(() -> all.seeEachOther(0));

            all.open(1);

            await().atMost(SOON).until(all::allSeeAll);
        }
    }

    @Test
    void resolvesNamesAndTriesAddressesThatAreSetLater() {
        try (TestChannels all = new TestChannels(ChannelTiming.FAST)) {
            List<Integer> ports = Ports.free(2);
            all.add(all.options().listenOn("127.0.0.1", ports.get(0), true));
            all.add(all.options().listenOn("127.0.0.1", ports.get(1), true));
            all.openAll();
            await().atMost(SOON).until(() -> all.seeEachOther(0) && all.seeEachOther(1));

            all.channel(1).setPeers(List.of("nowhere.invalid:7800", "localhost:" + ports.get(0)));

            await().atMost(SOON).until(all::allSeeAll);
        }
    }

    @Test
    void findsNodeAtOtherAddressThanItsAdvertisedOne() {
        try (TestChannels all = new TestChannels(ChannelTiming.DEFAULT)) {
            List<Integer> ports = Ports.free(2);
            List<String> peers = List.of("127.0.0.1:" + ports.get(0), "127.0.0.1:" + ports.get(1));
            for (int port : ports) {
                all.add(TestChannels.advertising("127.0.0.2", port, all.options())
                        .listenOn("0.0.0.0", port, true)
                        .withPeers(peers));
            }

            all.openAll();

            await().atMost(SOON).until(all::allSeeAll);
        }
    }

    @Test
    void nodeWithoutPeersIsInItsViewAtOnce() {
        try (TestChannels all = new TestChannels(LONG_TIMEOUTS)) {
            all.add(all.options().listenOn("127.0.0.1", Ports.free(), true));

            all.open(0);

            await().atMost(SOON).until(all::allSeeAll);
        }
    }

    @Test
    void channelClosesInTimeDuringDiscovery() throws Exception {
        try (SilentPort silent = new SilentPort();
                TestChannels all = new TestChannels(LONG_TIMEOUTS)) {
            all.add(all.options()
                    .listenOn("127.0.0.1", Ports.free(), true)
                    .withPeers(List.of("127.0.0.1:" + silent.port())));
            all.open(0);

            long start = System.nanoTime();
            all.channel(0).close();

            Duration took = Duration.ofNanos(System.nanoTime() - start);
            assertTrue(took.compareTo(SOON) < 0, "closing took " + took);
            await().atMost(SOON).until(() -> ProcessEndIT.threadsOf("n0").isEmpty());
        }
    }

    /** A port that does not respond to connection attempts: its queue is full, and no connection is accepted. */
    private static final class SilentPort implements AutoCloseable {

        private final ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final List<Socket> queued = new ArrayList<>();

        SilentPort() throws IOException {
            boolean full = false;
            while (!full) {
                Socket socket = new Socket();
                queued.add(socket);
                try {
                    socket.connect(new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort()), 150);
                } catch (SocketTimeoutException e) {
                    full = true;
                }
            }
        }

        int port() {
            return listening.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : queued) {
                socket.close();
            }
            listening.close();
        }
    }
}
