package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.Test;

/** Which of the configured addresses a node recognizes as its own. */
class OwnAddressesTest {

    private static final PeerAddress ADVERTISED = new PeerAddress("db-1", 7800);
    private static final PeerAddress OTHER = new PeerAddress("db-2", 7800);

    private final List<Set<String>> reported = new ArrayList<>();
    private final OwnAddresses own = new OwnAddresses(OwnAddressesTest::isLocal, ADVERTISED::equals, reported::add);

    @Test
    void reportsNameOfThisNodeOnce() throws Exception {
        own.resolved(OTHER, addresses("10.0.0.1"));
        own.resolved(OTHER, addresses("10.0.0.1"));

        assertEquals(List.of(Set.of("db-2:7800")), reported);
    }

    @Test
    void ignoresNameOfAnotherNode() throws Exception {
        own.resolved(OTHER, addresses("10.0.0.2"));

        assertEquals(List.of(), reported);
    }

    @Test
    void addressesOfBothFamiliesBelongToOneHost() throws Exception {
        own.resolved(OTHER, addresses("10.0.0.1", "fd00::1"));

        assertEquals(List.of(Set.of("db-2:7800")), reported);
    }

    @Test
    void ignoresNameOfSeveralHostsEvenIfItIsAdvertised() throws Exception {
        own.resolved(OTHER, addresses("10.0.0.1", "10.0.0.2"));
        own.resolved(ADVERTISED, addresses("10.0.0.1", "10.0.0.2"));

        assertEquals(List.of(), reported);
    }

    @Test
    void advertisedAddressIsOwnWhateverItResolvesTo() throws Exception {
        own.resolved(ADVERTISED, List.of());
        own.resolved(ADVERTISED, addresses("203.0.113.7"));
        own.resolved(ADVERTISED, addresses("203.0.113.8"));

        assertEquals(List.of(Set.of("db-1:7800")), reported);
    }

    @Test
    void keepsLastResolutionWhileTheNameIsUnknown() throws Exception {
        own.resolved(OTHER, List.of());
        own.resolved(OTHER, addresses("10.0.0.1"));
        own.resolved(OTHER, List.of());
        own.resolved(OTHER, addresses("10.0.0.2"));

        assertEquals(List.of(Set.of("db-2:7800"), Set.of()), reported);
    }

    @Test
    void reportsUnresolvedNamesUntilTheyAreResolved() throws Exception {
        List<Set<String>> unknown = new ArrayList<>();
        var names = new UnknownNames(unknown::add);

        names.resolved(OTHER, List.of());
        names.resolved(OTHER, List.of());
        names.resolved(ADVERTISED, addresses("10.0.0.1"));
        names.resolved(OTHER, addresses("10.0.0.2"));

        assertEquals(List.of(Set.of("db-2:7800"), Set.of()), unknown);
    }

    private static boolean isLocal(IpAddress address) {
        return address.getPort() == 7800
                && Set.of("10.0.0.1", "fd00:0:0:0:0:0:0:1")
                        .contains(address.getIpAddress().getHostAddress());
    }

    private static List<InetAddress> addresses(String... texts) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String text : texts) {
            addresses.add(InetAddress.getByName(text));
        }
        return addresses;
    }
}
