package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrphanedLocksTest {

    @ParameterizedTest
    @CsvSource({
        "ONLINE,  3600,      0,",
        "ONLINE,    54,      0,",
        "ONLINE,    20,      0, has been restarted",
        "ONLINE,    20, -45000,",
        "ONLINE,    70,  30000, has been restarted",
        "SUSPECT,   20,      0,",
        "UNKNOWN,   20,      0,",
        "OFFLINE, 3600,      0, is offline",
        "LEFT,    3600,      0, has stopped"
    })
    void holderOfALockOfAMinuteIsGoneIfItIsDownOrYounger(
            NodeState state, long uptimeSeconds, double clockOffsetMillis, String cause) {
        NodeStatus node = NodeStatus.COLUMNS.with(
                Statuses.node("db-1", state, ""),
                Map.of("uptimeSeconds", uptimeSeconds, "clockOffsetMillis", clockOffsetMillis));

        assertEquals(
                Optional.ofNullable(cause),
                OrphanedLocks.findLoss(node, Statuses.NOON.minusSeconds(60), Statuses.NOON));
    }
}
