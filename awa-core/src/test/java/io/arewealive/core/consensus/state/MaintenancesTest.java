package io.arewealive.core.consensus.state;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MaintenancesTest {
    @Test
    void longerWindowOfTheClusterDoesNotHideThatOfANode() {
        var node = new NodeId(new UUID(0, 1));
        var windows = new Maintenances();
        windows.begin(Optional.empty(), 0, 2_000, "", "");
        windows.begin(Optional.of(node), 0, 1_000, "", "");

        assertFalse(windows.of(node, 999).orElseThrow().wholeCluster());
        assertTrue(windows.of(node, 1_000).orElseThrow().wholeCluster());
    }
}
