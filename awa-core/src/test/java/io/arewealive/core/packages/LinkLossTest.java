package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostFacts.Link;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The package begins on n1, to which it is bound, and prefers n2 next. */
@Tag("R16")
class LinkLossTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.AGENT);
    private OptionalLong token;

    @BeforeEach
    void begin() {
        cluster.define(Map.of("preferred_owner", "n1 n2", "failback", "yes"));
        cluster.change(PackageChange.move(SimCluster.NAME, "n1"));
        run(15, Link.UP, Link.UP, Link.UP);
        token = cluster.shown().token();
    }

    @Test
    @Tag("slow")
    void movesToTheNodeWithALinkAndReturnsOnlyWithTheLink() {
        run(10, Link.DOWN, Link.DOWN, Link.UP);
        assertEquals(List.of(cluster.hosts.get(2)), cluster.running());
        token = cluster.shown().token();

        cluster.run(40);
        assertEquals(token, cluster.shown().token());
        assertEquals(List.of(), cluster.criticalProblems());

        run(20, Link.UP, Link.UP, Link.UP);
        assertEquals(List.of(cluster.hosts.get(0)), cluster.running());
    }

    @ParameterizedTest
    @EnumSource(names = {"DOWN", "UNKNOWN"})
    @Tag("slow")
    void staysAndIsCriticalUnlessAnotherNodeHasALink(Link others) {
        run(1, Link.DOWN, Link.UP, Link.UP);
        run(30, Link.DOWN, others, others);
        assertTrue(cluster.criticalProblems().toString().contains("has no link on n1"));
        assertEquals(PackageState.DEGRADED, cluster.shown().state());

        run(1, Link.DOWN, Link.UP, Link.UP);
        run(10, Link.UP, Link.UP, Link.UP);
        assertEquals(token, cluster.shown().token());
        assertEquals(PackageState.RUNNING, cluster.shown().state());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void staysInMaintenance(boolean ofCluster) {
        cluster.isInMaintenance = ofCluster;
        cluster.beginMaintenance(ofCluster ? 0 : 600);
        run(30, Link.DOWN, Link.UP, Link.UP);

        assertEquals(token, cluster.shown().token());
    }

    @Test
    @Tag("slow")
    void leavesANodeInMaintenanceOnlyForOneWithALink() {
        run(5, Link.UP, Link.DOWN, Link.DOWN);
        cluster.hosts.get(0).isInMaintenance = true;
        cluster.run(30);
        assertEquals(token, cluster.shown().token());

        run(15, Link.UP, Link.DOWN, Link.UP);
        assertEquals(List.of(cluster.hosts.get(2)), cluster.running());
    }

    @Test
    void raisesOneAlarmAtAnyMoment() {
        for (Link link : List.of(Link.DOWN, Link.UP)) {
            run(0, link, Link.UNKNOWN, Link.UNKNOWN);
            for (int tick = 0; tick < 50; tick++) {
                cluster.tick();
                assertFalse(cluster.alarms().contains(ProblemCode.PACKAGE_FAILED));
            }
            assertEquals(link == Link.DOWN ? List.of(ProblemCode.PACKAGE_LINK_DOWN) : List.of(), cluster.alarms());
        }
    }

    @Test
    void moveToANodeWithoutALinkSaysWhyItWaits() {
        run(5, Link.UP, Link.DOWN, Link.UP);
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        cluster.run(5);

        assertTrue(cluster.problems().stream()
                .map(Problem::message)
                .anyMatch("its move to n2 is blocked, because that node's network link is down"::equals));
    }

    private void run(int seconds, Link... links) {
        for (int index = 0; index < links.length; index++) {
            cluster.hosts.get(index).facts = new HostFacts("", links[index], true);
        }
        cluster.run(seconds);
    }
}
