package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restart of the server n1, whose package is in maintenance. */
@Tag("R16")
class ResumptionTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.AGENT);
    private final SimHost holder = cluster.hosts.get(0);
    private final SimHost other = cluster.hosts.get(1);

    @BeforeEach
    void begin() {
        cluster.define(Map.of("preferred_owner", "n1"));
        cluster.run(15);
        cluster.beginMaintenance(600);
        cluster.run(5);
    }

    @Test
    @Tag("slow")
    void packageStartsAgainAfterEachRestart() {
        for (int round = 0; round < 2; round++) {
            restart(() -> assertTrue(warnings().contains("starts it again when")));

            assertEquals(List.of(holder), cluster.running());
            assertEquals(PackageState.RUNNING, cluster.shown().state());
            assertEquals("", warnings());
        }
    }

    @Test
    @Tag("slow")
    void packageThatWasStoppedByHandStaysStopped() {
        holder.programRuns = false;
        restart(() -> {});

        assertEquals(List.of(), cluster.running());
        assertTrue(warnings().contains("only after its maintenance"));
    }

    @Test
    void packageThatWasStartedElsewhereIsLeftToTheOperator() {
        restart(other::startByHand);
        assertEquals(List.of(other), cluster.running());

        other.programRuns = false;
        cluster.run(30);
        assertEquals(List.of(), cluster.running());
    }

    @Test
    @Tag("slow")
    void packageWaitsForTheProbeOfAnAbsentNode() {
        restart(other::killServer);
        assertEquals(List.of(), cluster.running());

        other.startServer();
        cluster.run(20);
        assertEquals(List.of(holder), cluster.running());
    }

    /** That is also how a node of an earlier version behaves. */
    @Test
    @Tag("slow")
    void nodeThatDoesNotProbeLeavesTheStartToTheEndOfTheMaintenance() {
        restart(() -> other.isMute = true);
        other.isMute = false;
        cluster.run(20);
        assertEquals(List.of(), cluster.running());
        assertTrue(warnings().contains("only after its maintenance"));

        cluster.beginMaintenance(0);
        cluster.run(20);
        assertEquals(1, cluster.running().size());
        assertEquals(List.of(), cluster.alerts);
    }

    @Test
    void commandCancelsTheResumption() {
        restart(() -> cluster.beginMaintenance(900));

        assertEquals(List.of(), cluster.running());
    }

    private void restart(Runnable meanwhile) {
        holder.server.orElseThrow().close();
        cluster.run(15);
        assertTrue(holder.server.isEmpty() && !holder.programRuns);
        meanwhile.run();
        holder.startServer();
        cluster.run(30);
    }

    private String warnings() {
        return PackageProblems.of(
                        List.of(cluster.shown()),
                        cluster.records(),
                        cluster.view().status(),
                        Wording.COMMANDS)
                .stream()
                .filter(problem -> problem.severity() != Severity.INFO)
                .map(Problem::message)
                .collect(Collectors.joining("; "));
    }
}
