package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

class SpareConnectionsTest {

    private final Address peer = UUID.randomUUID();
    private final List<String> four = List.of("first", "second", "third", "fourth");
    private final SpareConnections<String> spares = new SpareConnections<>();

    @Test
    void replacesTheOldestByTheFourthConnection() {
        assertEquals(Optional.empty(), spares.add(peer, four.get(0)));
        assertEquals(Optional.empty(), spares.add(peer, four.get(1)));
        assertEquals(Optional.empty(), spares.add(peer, four.get(2)));

        assertEquals(Optional.of(four.get(0)), spares.add(peer, four.get(3)));
    }

    @Test
    void latestOpenConnectionTakesOver() {
        four.forEach(connection -> spares.add(peer, connection));
        assertTrue(spares.remove(peer, four.get(3)));

        assertEquals(Optional.of(four.get(2)), spares.takeLatest(peer));
        assertEquals(Optional.of(four.get(1)), spares.takeLatest(peer));
        assertEquals(Optional.empty(), spares.takeLatest(peer));
        assertFalse(spares.remove(peer, four.get(1)));
    }

    @Test
    void takesAllConnectionsOfOnePeerOrOfAllPeers() {
        spares.add(peer, four.get(0));
        spares.add(UUID.randomUUID(), four.get(1));

        assertEquals(List.of(four.get(0)), spares.takeAll(peer));
        assertEquals(List.of(), spares.takeAll(peer));
        assertEquals(List.of(four.get(1)), spares.takeAll());
    }
}
