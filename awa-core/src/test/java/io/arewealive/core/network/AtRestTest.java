package io.arewealive.core.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.network.peers.PeerAddress;
import io.arewealive.core.network.peers.PeerDiscovery;
import io.arewealive.core.network.peers.ViewMode;
import io.arewealive.core.security.HostResolver;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.Protocol;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the messages of discovery and merging in an idle cluster: the real protocols without their threads. */
class AtRestTest {

    private static final int ROUNDS = 8;

    private final Map<Address, Node> nodes = new HashMap<>();
    private final List<Address> names = new ArrayList<>();
    private final Queue<Runnable> inTransit = new ArrayDeque<>();
    private int messageCount;

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {2, 3, 5, 10, 20, 50, 100})
    void idleMessagesGrowNoFasterThanTheNumberOfNodes(int count) {
        start(count);
        View view = View.create(names.get(0), 1, names.toArray(Address[]::new));
        nodes.values().forEach(node -> node.merging.down(new Event(Event.VIEW_CHANGE, view)));

        runRounds();

        // a request, its response and a message to the coordinator, in every fourth round
        assertTrue(
                messageCount <= 3 * count * ROUNDS / 4,
                messageCount + " messages of " + count + " nodes in " + ROUNDS + " rounds");
        assertTrue(messageCount > 0, "members are contacted from time to time");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {4, 10, 20})
    void partitionsFindEachOtherWithOneRequestPerNode(int count) {
        start(count);
        for (int half = 0; half < 2; half++) {
            int first = half;
            Address[] members = IntStream.range(0, count)
                    .filter(i -> i % 2 == first)
                    .mapToObj(names::get)
                    .toArray(Address[]::new);
            View view = View.create(members[0], 1, members);
            for (Address member : members) {
                nodes.get(member).merging.down(new Event(Event.VIEW_CHANGE, view));
            }
        }

        runRounds();

        // including its response, and a message to the other coordinator
        assertTrue(
                messageCount <= count * (count + 2) * ROUNDS,
                messageCount + " messages of " + count + " nodes in " + ROUNDS + " rounds");
        for (Address coordinator : names.subList(0, 2)) {
            assertEquals(
                    2, nodes.get(coordinator).merging.dumpViews().lines().count(), "views that a coordinator knows of");
        }
    }

    @Test
    void coordinatorsFindEachOtherDespiteSharedMembers() {
        start(6);
        for (int i = 0; i < 6; i++) {
            List<Address> order = new ArrayList<>(names);
            if (i % 2 == 1) {
                order.add(0, order.remove(1));
            }
            View view = View.create(order.get(0), 1, order.toArray(Address[]::new));
            nodes.get(names.get(i)).merging.down(new Event(Event.VIEW_CHANGE, view));
        }

        for (int i = 0; i < 10; i++) {
            runRounds();
        }

        for (Address coordinator : names.subList(0, 2)) {
            assertEquals(2, nodes.get(coordinator).merging.dumpViews().lines().count());
        }
    }

    private void start(int count) {
        for (int i = 0; i < count; i++) {
            Address name = UUID.randomUUID();
            names.add(name);
            nodes.put(name, new Node(name, new IpAddress(InetAddress.getLoopbackAddress(), 7_800 + i), i));
        }
        List<PeerAddress> places = IntStream.range(0, count)
                .mapToObj(i -> new PeerAddress("127.0.0.1", 7_800 + i))
                .toList();
        nodes.values().forEach(node -> node.discovery.peers(places));
    }

    private void runRounds() {
        for (int i = 0; i < ROUNDS; i++) {
            names.forEach(name -> nodes.get(name).merging.sendInfo());
            for (Runnable each = inTransit.poll(); each != null; each = inTransit.poll()) {
                each.run();
            }
        }
    }

    private final class Node {

        private final IpAddress place;
        private final PeerDiscovery discovery;
        private final Merging merging = new Merging();

        Node(Address name, IpAddress place, int seed) {
            this.place = place;
            discovery = new PeerDiscovery(
                    new HostResolver("127.0.0.1"), Runnable::run, new SplittableRandom(seed), () -> 0, new ViewMode());
            discovery.setOwnAddresses(place::equals);
            discovery.sendCacheOnJoin(false);
            Wire wire = new Wire(name);
            wire.setUpProtocol(discovery);
            discovery.setDownProtocol(wire);
            discovery.setUpProtocol(merging);
            merging.setDownProtocol(discovery);
            discovery.setAddress(name);
            merging.setAddress(name);
            discovery.down(new Event(Event.CONNECT, "test"));
        }
    }

    /** Runs only when the test calls it. */
    private static final class Merging extends MERGE3 {
        Merging() {
            setId(ClassConfigurator.getProtocolId(MERGE3.class));
            transport_supports_multicasting = false;
        }

        @Override
        protected void startInfoSender() {
            // called by the test
        }

        @Override
        protected void startViewConsistencyChecker() {
            // checked by the test
        }
    }

    /** Takes the place of the transport. Each node knows the addresses of all others. */
    private final class Wire extends Protocol {

        private final Address name;

        Wire(Address name) {
            this.name = name;
        }

        @Override
        public Object down(Event event) {
            if (event.getType() == Event.GET_PHYSICAL_ADDRESS) {
                return nodes.get(event.<Address>getArg()).place;
            }
            if (event.getType() == Event.GET_LOGICAL_PHYSICAL_MAPPINGS) {
                Map<Address, PhysicalAddress> places = new HashMap<>();
                nodes.forEach((each, node) -> places.put(each, node.place));
                return places;
            }
            return event.getType() == Event.ADD_PHYSICAL_ADDRESS ? true : null;
        }

        @Override
        public Object down(Message message) {
            messageCount++;
            message.setSrc(name);
            Node to = message.getDest() instanceof IpAddress place
                    ? nodes.get(names.get(place.getPort() - 7_800))
                    : nodes.get(message.getDest());
            inTransit.add(() -> to.discovery.up(message));
            return null;
        }
    }
}
