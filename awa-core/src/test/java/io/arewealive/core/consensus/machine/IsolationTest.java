package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a node that is alone suspects the network. */
class IsolationTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(3);

    @Test
    void survivorOfTwoInstancesDoesNotBlameTheNetwork() {
        var database = new SimDatabase(cluster, 1);
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        database.start(1);
        cluster.run(SOON);
        database.start(2);
        cluster.run(SOON);

        cluster.kill(2);
        cluster.run(Duration.ofSeconds(3));

        assertTrue(has(1, ProblemCode.NODE_OFFLINE));
        assertFalse(has(1, ProblemCode.NODE_ISOLATED));
    }

    @Test
    void lastInstanceOfAnAddressListIsNotIsolated() {
        start(Lifetime.EPHEMERAL);

        cluster.stop(3);
        cluster.run(SOON);
        cluster.stop(2);
        cluster.run(SOON);

        assertTrue(cluster.host(1).snapshot().status().quorum());
        assertFalse(has(1, ProblemCode.NODE_ISOLATED));
    }

    @Test
    void nodeWhosePeersHaveExitedOnlyLacksAQuorum() {
        start(Lifetime.PERMANENT);

        cluster.kill(3);
        cluster.run(SOON);
        cluster.kill(1);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);
        cluster.kill(2);
        cluster.run(SOON);

        assertTrue(has(1, ProblemCode.NO_QUORUM));
        assertFalse(has(1, ProblemCode.NODE_ISOLATED));
    }

    @Test
    void partitionedNodeIsIsolated() {
        start(Lifetime.PERMANENT);

        cluster.network.cut(3, 1);
        cluster.network.cut(3, 2);
        cluster.run(SOON.multipliedBy(3));

        assertTrue(has(3, ProblemCode.NODE_ISOLATED));
    }

    @Test
    void nodeThatHasNeverReachedItsJoinAddressIsIsolated() {
        cluster.start(2, true);
        cluster.run(SOON);

        assertTrue(has(2, ProblemCode.NODE_ISOLATED));
    }

    private void start(Lifetime lifetime) {
        for (int number = 1; number <= 3; number++) {
            cluster.start(LocalCluster.node(number, lifetime), number == 1);
        }
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(SOON);
    }

    private boolean has(int viewer, ProblemCode code) {
        return cluster.host(viewer).snapshot().status().problems().stream().anyMatch(each -> each.code() == code);
    }
}
