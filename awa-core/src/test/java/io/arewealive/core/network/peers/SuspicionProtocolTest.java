package io.arewealive.core.network.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.api.Test;

/** Which suspicions the membership protocol receives, and how often. */
class SuspicionProtocolTest {

    private final NodeId self = NodeId.random();
    private final NodeId other = NodeId.random();
    private final Address selfAddress = NodeAddress.create(self, 1);
    private final Address otherAddress = NodeAddress.create(other, 1);
    private final Address restartedAddress = NodeAddress.create(other, 2);
    private final Set<Address> gone = new HashSet<>();
    private final Neighbour above = new Neighbour();
    private final SuspicionProtocol suspicion =
            new SuspicionProtocol(Duration.ofSeconds(1), (previous, latest) -> gone.contains(previous), new ViewMode());
    private long views;

    SuspicionProtocolTest() {
        suspicion.setDownProtocol(new Neighbour());
        suspicion.setUpProtocol(above);
        suspicion.setAddress(selfAddress);
    }

    @Test
    void reportsLostNodeAndItsReturn() {
        install(selfAddress, otherAddress);

        suspicion.updateLost(Set.of(other));
        suspicion.report(false);
        suspicion.updateLost(Set.of());
        suspicion.report(false);

        assertEquals(List.of("suspect " + otherAddress, "unsuspect " + otherAddress), above.events);
    }

    @Test
    void repeatsSuspicionWhileItHasNoEffect() {
        install(selfAddress, otherAddress);
        suspicion.updateLost(Set.of(other));

        suspicion.report(false);
        suspicion.report(false);
        suspicion.repeatSuspicions();
        install(selfAddress);
        suspicion.repeatSuspicions();

        assertEquals(List.of("suspect " + otherAddress, "suspect " + otherAddress), above.events);
    }

    @Test
    void returningNodeIsNotSuspectedInTheFirstRound() {
        install(selfAddress);
        suspicion.updateLost(Set.of(other));
        install(selfAddress, otherAddress);

        suspicion.report(false);
        suspicion.repeatSuspicions();
        assertEquals(List.of(), above.events);

        suspicion.repeatSuspicions();
        assertEquals(List.of("suspect " + otherAddress), above.events);
    }

    @Test
    void doesNotSuspectThisNode() {
        install(selfAddress, otherAddress);

        suspicion.updateLost(Set.of(self));
        suspicion.repeatSuspicions();

        assertEquals(List.of(), above.events);
    }

    @Test
    void suspectsFormerProcessOnceNothingListensThere() {
        install(selfAddress, otherAddress, restartedAddress);

        suspicion.repeatSuspicions();
        assertEquals(List.of(), above.events);

        gone.add(otherAddress);
        suspicion.repeatSuspicions();
        assertEquals(List.of("suspect " + otherAddress), above.events);
    }

    private void install(Address... members) {
        suspicion.down(new Event(Event.VIEW_CHANGE, View.create(selfAddress, ++views, members)));
    }

    /** Takes the place of the adjacent protocols. */
    private static final class Neighbour extends Protocol {

        private final List<String> events = new ArrayList<>();

        @Override
        public Object up(Event event) {
            if (event.getType() == Event.SUSPECT) {
                Collection<Address> all = event.getArg();
                all.forEach(address -> events.add("suspect " + address));
            } else if (event.getType() == Event.UNSUSPECT) {
                events.add("unsuspect " + event.getArg());
            }
            return null;
        }

        @Override
        public Object down(Event event) {
            return null;
        }
    }
}
