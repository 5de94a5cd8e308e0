package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.ConnectException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

/** Which events rule out an existing cluster at a configured address. */
class UnansweredAddressesTest {

    private static final PeerAddress NAME = new PeerAddress("orders.test", 7800);
    private static final Set<String> SECOND = Set.of("127.0.0.2:7800");
    private static final Set<String> NONE = Set.of();

    private final List<Set<String>> reports = new ArrayList<>();
    private final UnansweredAddresses unanswered = new UnansweredAddresses(
            List.of(NAME),
            address -> address.getIpAddress().getHostAddress().equals("127.0.0.1"),
            Inet4Address.class::isInstance,
            (peer, addresses) -> reports.add(addresses));

    @Test
    void refusalCountsUntilAConnectionSucceedsOrTimesOut() throws UnknownHostException {
        resolve("127.0.0.1", "127.0.0.2");

        unanswered.failed(second(), new ConnectException());
        unanswered.connected(second());
        unanswered.failed(second(), new ConnectException());
        unanswered.failed(second(), new SocketTimeoutException());

        assertEquals(List.of(SECOND, NONE, SECOND, NONE, SECOND), reports);
    }

    @Test
    void answerCountsOnlyWhileTheNodeHasNoCluster() throws UnknownHostException {
        unanswered.answered(second(), false);
        resolve("127.0.0.2");
        unanswered.connected(second());
        assertEquals(List.of(NONE), reports);

        unanswered.answered(second(), true);
        assertEquals(List.of(NONE, SECOND), reports);
    }

    @Test
    void followsTheNameServerButIgnoresFailedLookups() throws UnknownHostException {
        resolve();
        resolve("127.0.0.2");
        resolve();
        resolve("127.0.0.2");
        resolve("127.0.0.1");

        assertEquals(List.of(SECOND, NONE), reports);
    }

    @Test
    void hostWithAddressesOfBothFamiliesCountsOnce() throws UnknownHostException {
        resolve("127.0.0.2", "::1");
        resolve("::1");

        assertEquals(List.of(SECOND, Set.of("[0:0:0:0:0:0:0:1]:7800")), reports);
    }

    private void resolve(String... literals) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String literal : literals) {
            addresses.add(InetAddress.getByName(literal));
        }
        unanswered.resolved(NAME, addresses);
    }

    private static IpAddress second() throws UnknownHostException {
        return new IpAddress(InetAddress.getByName("127.0.0.2"), 7800);
    }
}
