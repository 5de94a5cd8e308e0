package io.arewealive.status;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.node.Lifetime;
import io.arewealive.testkit.Statuses;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("A17")
class HealthTest {

    @ParameterizedTest
    @CsvSource({
        "ONLINE,PERMANENT,0,0",
        "ONLINE,PERMANENT,3,1",
        "SUSPECT,PERMANENT,0,1",
        "LEFT,PERMANENT,0,1",
        "UNKNOWN,PERMANENT,0,1",
        "OFFLINE,EPHEMERAL,0,1",
        "OFFLINE,PERMANENT,0,2"
    })
    void exitCodeReflectsWorstNode(NodeState state, Lifetime lifetime, long lag, int code) {
        var nodes = List.of(node("db-1", NodeState.ONLINE, ""), node("db-2", state, "", lifetime, lag, 0));

        assertEquals(code, Health.of(cluster(nodes)).exitCode());
    }

    @Test
    void ratesLostQuorumCriticalAndUnsyncedViewerWarning() {
        var nodes = List.of(node("db-1", NodeState.ONLINE, ""));

        assertEquals(Health.CRITICAL, Health.of(Statuses.cluster(nodes, true, false)));
        assertEquals(Health.WARNING, Health.of(Statuses.cluster(nodes, false, true)));
    }

    @Test
    void ignoresNodesInMaintenance() {
        var down = Statuses.inMaintenance(node("db-2", NodeState.OFFLINE, ""), false);
        var up = node("db-1", NodeState.ONLINE, "");

        assertEquals(Health.OK, Health.of(cluster(List.of(up, down))));
        assertEquals(Health.CRITICAL, Health.of(Statuses.cluster(List.of(up, down), true, false)));
        var whole = List.of(Statuses.inMaintenance(up, true), Statuses.inMaintenance(down, true));
        assertEquals(Health.OK, Health.of(Statuses.cluster(whole, false, false)));
        assertEquals(Health.OK, Health.of(Statuses.cluster(List.of(whole.get(0), down), false, false)));
    }

    @ParameterizedTest
    @CsvSource({"INFO,OK", "WARNING,WARNING", "CRITICAL,CRITICAL"})
    void usesSeverityOfProblem(Severity severity, Health health) {
        var nodes = List.of(node("db-1", NodeState.ONLINE, ""));

        assertEquals(health, Health.of(cluster(nodes, new Problem(ProblemCode.UNKNOWN, severity, "store", "m", "r"))));
    }
}
