package io.arewealive.core.consensus.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerChangesTest {
    private final PeerChanges changes = new PeerChanges();
    private final NodeStatus web = Statuses.node("web", NodeState.ONLINE, "");

    private NodeStatus with(Map<String, ?> columns) {
        return NodeStatus.COLUMNS.with(web, columns);
    }

    private List<PeerEvent.Type> after(NodeStatus... nodes) {
        changes.observe(List.of(nodes));
        return changes.take().stream().map(PeerEvent::type).toList();
    }

    @Test
    void eachChangeHasItsType() {
        assertEquals(List.of(PeerEvent.Type.JOINED), after(web));
        assertEquals(List.of(), after(with(Map.of("status", "suspect"))));
        assertEquals(List.of(PeerEvent.Type.TAGS_CHANGED), after(with(Map.of("release", "2"))));
        assertEquals(List.of(PeerEvent.Type.HEALTH_CHANGED), after(with(Map.of("release", "2", "health", "down"))));
        assertEquals(List.of(PeerEvent.Type.LOST), after(with(Map.of("status", "offline"))));
        assertEquals(List.of(), after());
        assertEquals(List.of(PeerEvent.Type.JOINED), after(web));
        assertEquals(List.of(PeerEvent.Type.LEFT), after(with(Map.of("status", "left"))));
    }

    @Test
    void slowListenerLearnsOfCrashAfterTheRowIsDeleted() {
        after(web);

        assertTrue(changes.observe(List.of(with(Map.of("status", "offline")))));

        assertEquals(List.of(PeerEvent.Type.LOST), after());
    }
}
