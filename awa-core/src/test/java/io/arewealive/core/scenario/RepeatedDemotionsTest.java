package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ReplicationState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service b has replaced the dead primary a, which then returns as a primary. */
@Tag("H17")
class RepeatedDemotionsTest {

    private static final Observation PRIMARY = UP.with(ReplicationState.PRIMARY);
    private static final Observation REPLICATING = UP.with(ReplicationState.REPLICATING);

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon a =
            new Daemon(cluster, "a", cluster.n1.host).withRole("master", "shop").withDefaultCommands();
    private final Daemon b =
            new Daemon(cluster, "b", cluster.n2.host).withRole("slave", "shop").every(3_600);

    private void replacePrimary() {
        a.state = PRIMARY;
        b.state = REPLICATING;
        a.on(cluster.n1, cluster.n2, cluster.n3);
        b.on(cluster.n2);
        cluster.run(15);
        a.state = DOWN;
        a.failingCommands.add("demote");
        cluster.run(20);
        operator.switchTo("b");
        b.state = PRIMARY;
        operator.actions().forget(1);
        cluster.run(10);
        a.failingCommands.clear();
        assertEquals("n1 demote a, n2 promote b", cluster.takeCommands());
    }

    @Test
    void returningPrimaryIsDemotedOnItsHost() {
        replacePrimary();
        a.state = PRIMARY;

        cluster.await(3, 20, () -> !cluster.commands.isEmpty());
        a.state = REPLICATING;
        cluster.run(120);

        assertEquals("n1 demote a", cluster.takeCommands());
        assertEquals("b", a.environment.get("AWA_OTHER_SERVICE"));
        assertEquals("slave", a.environment.get("AWA_ROLE"));
        assertEquals("", operator.queue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"down", "replica", "unknown", "node lost"})
    void onlyPrimaryKeepsItsRoleAlthoughTheStoredStateShowsAnother(String recordedPrimary) {
        replacePrimary();
        switch (recordedPrimary) {
            case "down" -> b.state = DOWN;
            case "replica" -> b.state = REPLICATING;
            case "unknown" -> b.state = UP.with(ReplicationState.UNKNOWN);
            default -> cluster.n2.kill();
        }
        a.state = PRIMARY;

        cluster.run(120);

        assertEquals("", cluster.takeCommands());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "n1", "n2"})
    void maintenanceDelaysTheDemotion(String subject) {
        replacePrimary();
        switch (subject) {
            case "a" -> operator.maintain(a, 60);
            case "b" -> operator.maintain(b, 60);
            case "n1" -> cluster.n1.setMaintenance(true);
            default -> cluster.n2.setMaintenance(true);
        }
        a.state = PRIMARY;
        cluster.run(55);
        assertEquals("", cluster.takeCommands());

        cluster.nodes.forEach(node -> node.setMaintenance(false));
        cluster.await(1, 20, () -> cluster.commands.contains("n1 demote a"));
    }

    @Test
    void replicaThatNoActionHasDemotedIsLeftAlone() {
        a.state = PRIMARY;
        b.state = PRIMARY;
        a.on(cluster.n1);
        b.on(cluster.n2);

        cluster.run(120);

        assertEquals("", cluster.takeCommands());
    }

    @Test
    void failedDemotionIsRepeatedWithGrowingPausesAndRaisesAnAlert() {
        replacePrimary();
        a.failingCommands.add("demote");
        a.state = PRIMARY;

        cluster.run(180);

        assertEquals("n1 demote a, n1 demote a, n1 demote a", cluster.takeCommands());
        assertEquals("", operator.queue());
        assertTrue(cluster.alarms().contains("warning role-mismatch service a"), cluster::toString);
    }
}
