package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.security.HostResolver;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.PingData;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.Responses;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which addresses are contacted, and the end of a search. */
class PeerDiscoveryTest {

    private static final List<PeerAddress> FIVE = IntStream.range(1, 6)
            .mapToObj(i -> new PeerAddress("127.0.0." + i, 7800))
            .toList();

    private final Transport transport = new Transport();
    private final PeerDiscovery discovery = new PeerDiscovery(
            new HostResolver("127.0.0.1"), Runnable::run, new SplittableRandom(1), () -> 0, new ViewMode());

    PeerDiscoveryTest() {
        discovery.setDownProtocol(transport);
        discovery.setAddress(UUID.randomUUID());
    }

    @Test
    @Tag("A5")
    void contactsEachAddressOnceAndInRandomOrder() {
        discovery.peers(FIVE);
        Set<String> firsts = new HashSet<>();

        for (int i = 0; i < 50; i++) {
            transport.contacted.clear();
            search();
            firsts.add(transport.contacted.get(0));
            assertEquals(5, new HashSet<>(transport.contacted).size());
            assertEquals(5, transport.contacted.size());
        }

        assertEquals(5, firsts.size());
    }

    @Test
    void searchEndsWhenNoAddressCanRespond() {
        discovery.peers(FIVE.subList(0, 2));

        Responses responses = search();

        assertTrue(!responses.isDone());
        discovery.unreachable(transport.addresses.get(0));
        assertTrue(!responses.isDone());
        discovery.unreachable(transport.addresses.get(1));
        assertTrue(responses.isDone());
    }

    /** A search that ends without the coordinator makes the node create a view of its own, which must be merged later. */
    @Test
    void searchContinuesUntilMemberHasNamedTheCoordinator() {
        discovery.peers(FIVE.subList(0, 1));
        Responses responses = discovery.findMembers(null, true, false, 0);

        discovery.addResponse(new PingData(UUID.randomUUID(), true, "member", transport.addresses.get(0)), true);
        assertFalse(responses.isDone());
        discovery.addResponse(
                new PingData(UUID.randomUUID(), true, "coordinator", new IpAddress(7900)).coord(true), false);

        assertTrue(responses.isDone());
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 20, 300})
    void startingNodeAsksTheOtherAddressesOnlyIfTheFirstOnesFail(int count) {
        discovery.peers(rows(count));
        Responses responses = search();
        assertEquals(6, transport.contacted.size());

        List.copyOf(transport.addresses).forEach(discovery::unreachable);
        assertEquals(count, new HashSet<>(transport.contacted).size());
        assertFalse(responses.isDone());

        List.copyOf(transport.addresses).forEach(discovery::unreachable);
        assertTrue(responses.isDone());
        assertEquals(count, transport.contacted.size());
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "6, 4", "7, 0", "100, 0"})
    void onlySmallClusterCallsMembersWithoutConnection(int members, int called) {
        installView(members);
        discovery.setConnectedAddresses(new IpAddress(7801)::equals);

        discovery.callAbsentNodes();

        assertEquals(called, transport.addresses.size());
    }

    @Test
    void periodicSearchOpensNoConnectionToMember() {
        installView(50);
        discovery.setConnectedAddresses(new IpAddress(7820)::equals);

        for (int i = 0; i < 40; i++) {
            discovery.findMembers(null, false, new Responses(false));
        }

        assertEquals(Set.of(new IpAddress(7820)), new HashSet<>(transport.addresses));
    }

    @Test
    void searchWithoutAddressesEndsAtOnce() {
        assertTrue(search().isDone());
    }

    @Test
    void doesNotContactThisNode() {
        discovery.peers(FIVE);
        discovery.setOwnAddresses(
                address -> address.getIpAddress().getHostAddress().equals("127.0.0.3"));

        search();

        assertEquals(4, transport.contacted.size());
        assertTrue(!transport.contacted.contains("127.0.0.3"));
    }

    @Test
    void contactsAllAddressesOfName() {
        discovery.peers(List.of(PeerAddress.parse("localhost:7801")));

        search();

        assertTrue(transport.contacted.contains("127.0.0.1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 17, 300})
    void contactsSomeOfManyLostNodesInEachSearch(int count) throws Exception {
        List<PeerAddress> lost = rows(count);
        discovery.peers(lost);
        for (PeerAddress each : lost) {
            discovery.discoveryRequestReceived(
                    UUID.randomUUID(), each.host(), new IpAddress(InetAddress.getByName(each.host()), each.port()));
        }
        Set<String> all = new HashSet<>();

        for (int i = 0; i < 300; i++) {
            transport.contacted.clear();
            discovery.findMembers(null, false, new Responses(false));
            assertEquals(Math.min(count, 16), transport.contacted.size());
            all.addAll(transport.contacted);
        }

        assertEquals(count, all.size());
    }

    /** As for rows of nodes that were never started. */
    @Test
    void rarelyContactsAddressesThatNeverResponded() {
        discovery.peers(rows(50));
        for (int i = 0; i < 1_000; i++) {
            discovery.findMembers(null, false, new Responses(false));
        }
        transport.contacted.clear();

        for (int i = 0; i < 64; i++) {
            discovery.findMembers(null, false, new Responses(false));
        }

        assertEquals(50, transport.contacted.size(), "each once in 64 searches");
    }

    private static List<PeerAddress> rows(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new PeerAddress("127.1." + i / 250 + "." + (i % 250 + 1), 7800))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 300})
    void asksTwoNodesForTheAddressOfNewMember(int members) {
        List<Address> all = installView(members);

        discovery.findMembers(List.of(all.get(1)), false, new Responses(false));

        assertEquals(Math.min(members - 1, 2), transport.contacted.size());
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "100, 1", "100, 99", "100, 50"})
    void sendsAddressesOfNewMembersToEachNodeOnce(int members, int joined) {
        List<Address> all = installView(members);

        discovery.disseminateDiscoveryInformation(
                new ArrayList<>(all), List.of(), all.subList(members - joined, members));

        assertEquals(members - 1, transport.notified.size(), "all except for this node");
        assertEquals(members - 1, new HashSet<>(transport.notified).size());
    }

    /** Messages for the former process at that address would keep the connection open, and its successor would ignore them. */
    @Test
    @Tag("A4")
    void sendsRequestOverEachNewConnectionToTheAddressOfMember() {
        installView(2);

        discovery.connected(new IpAddress(7801));
        discovery.connected(new IpAddress(7802));

        assertEquals(List.of(new IpAddress(7801)), transport.addresses);
    }

    /** Installs a view with this number of members, the first of which is this node. */
    private List<Address> installView(int members) {
        List<Address> all = new ArrayList<>(List.of(discovery.getAddress()));
        for (int i = 1; i < members; i++) {
            all.add(UUID.randomUUID());
        }
        for (int i = 0; i < members; i++) {
            transport.places.put(all.get(i), new IpAddress(7800 + i));
        }
        discovery.setOwnAddresses(place -> place.getPort() == 7800);
        discovery.sendCacheOnJoin(false);
        discovery.down(new Event(Event.VIEW_CHANGE, View.create(all.get(0), 1, all.toArray(Address[]::new))));
        return all;
    }

    private Responses search() {
        Responses responses = new Responses(true);
        discovery.findMembers(null, true, responses);
        return responses;
    }

    /** Takes the place of the transport. */
    private static final class Transport extends Protocol {

        private final List<String> contacted = new ArrayList<>();
        private final List<IpAddress> addresses = new ArrayList<>();
        private final List<Address> notified = new ArrayList<>();
        private final Map<Address, IpAddress> places = new HashMap<>();

        @Override
        public Object down(Event event) {
            return event.getType() == Event.GET_PHYSICAL_ADDRESS ? places.get(event.<Address>getArg()) : null;
        }

        @Override
        public Object down(Message message) {
            if (!(message.getDest() instanceof IpAddress to)) {
                notified.add(message.getDest());
                return null;
            }
            contacted.add(to.getIpAddress().getHostAddress());
            addresses.add(to);
            return null;
        }
    }
}
