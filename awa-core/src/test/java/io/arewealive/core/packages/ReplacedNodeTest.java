package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server n3 crashes and is replaced under its name. Its candidate record stays, as it does under a Raft leader of an earlier version. */
@Tag("R16")
@Tag("slow")
class ReplacedNodeTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);
    private final SimHost n1 = cluster.hosts.get(0);
    private final SimHost n2 = cluster.hosts.get(1);
    private final SimHost n3 = cluster.hosts.get(2);

    private SimHost replaceN3(Map<String, String> variables, boolean hasControl) {
        cluster.define(variables);
        cluster.run(30);
        n3.killServer();
        cluster.run(30);
        SimHost replacement = cluster.replace(n3);
        replacement.hasControl = hasControl;
        cluster.run(30);
        return replacement;
    }

    @Test
    void serverWithAPackageInMaintenanceClosesWithoutWaitingForASuccessor() {
        replaceN3(Map.of("preferred_owner", "n1 n2 n3", "start_timeout", "100"), true);
        cluster.beginMaintenance(600);
        cluster.run(5);

        n1.server.orElseThrow().close();
        cluster.run(15);

        assertTrue(n1.server.isEmpty());
    }

    @Test
    void drainKeepsAPackageThatTheReplacementCannotRun() {
        n2.hasControl = false;
        replaceN3(Map.of("preferred_owner", "n1 n2 n3"), false);

        n1.isInMaintenance = true;

        for (int tick = 0; tick < 300; tick++) {
            cluster.tick();
            assertEquals(List.of(n1), cluster.running());
        }
        assertEquals(List.of("n1"), cluster.shown().candidates());
    }

    @Test
    void drainMovesThePackageToAReplacementThatCanRunIt() {
        n2.hasControl = false;
        SimHost replacement = replaceN3(Map.of("preferred_owner", "n1 n2 n3"), true);

        n1.isInMaintenance = true;
        cluster.run(30);

        assertEquals(List.of(replacement), cluster.running());
    }
}
