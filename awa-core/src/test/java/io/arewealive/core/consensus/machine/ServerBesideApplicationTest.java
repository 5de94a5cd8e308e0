package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.node.Lifetime;
import io.arewealive.status.Health;
import io.arewealive.status.NodeKind;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which nodes count toward {@code awa.min-instances}. Node 1 is a server. */
@Tag("slow")
class ServerBesideApplicationTest {

    private static final Duration SOON = Duration.ofSeconds(5);

    private final LocalCluster cluster = new LocalCluster(5);

    ServerBesideApplicationTest() {
        cluster.start(1, true);
        describe(1, NodeKind.SERVER);
    }

    @Test
    void serversCountInAClusterOfServers() {
        cluster.start(2, false);
        describe(2, NodeKind.SERVER);
        require(2);

        assertEquals(List.of(), reported());
        assertFalse(hasMarker());
    }

    @Test
    void serverDoesNotCountBesideAnApplication() {
        startApplication(2);
        require(2);

        assertEquals(List.of("CRITICAL only 1 running, 2 required"), reported());
    }

    @Test
    void instanceOfAnOlderVersionCounts() {
        startApplication(2);
        cluster.start(LocalCluster.node(3, Lifetime.EPHEMERAL), false);
        cluster.run(SOON);
        require(2);

        assertEquals(List.of(), reported());
    }

    @Test
    void serverRemembersTheApplicationAcrossItsRestart() {
        startApplication(2);
        require(1);
        stop(2);
        List<String> expected = List.of("CRITICAL no application instance is running, 1 required; missing: n2");
        assertEquals(expected, reported());

        cluster.stop(1);
        cluster.boot(cluster.host(1));
        describe(1, NodeKind.SERVER);
        assertEquals(expected, reported());

        startApplication(3);
        assertEquals(List.of(), reported());
    }

    @Test
    void withoutAMinimumTheAbsenceIsOnlyInformation() {
        startApplication(2);
        stop(2);

        assertEquals(List.of("INFO no application instance is running"), reported());
    }

    @Test
    void plannedStopRaisesNothing() {
        startApplication(2);
        require(1);
        submit(new Command.BeginMaintenance(Optional.empty(), 3_600_000, ""));
        stop(2);

        assertEquals(Health.OK, Health.of(cluster.host(1).snapshot().status()));
    }

    @Test
    void markerIsWrittenOnlyOnce() {
        startApplication(2);
        assertTrue(hasMarker());
        int changes = cluster.host(1).keyChanges.size();

        startApplication(3);
        cluster.run(Duration.ofMinutes(2));

        assertEquals(changes, cluster.host(1).keyChanges.size());
    }

    private void startApplication(int number) {
        cluster.start(LocalCluster.node(number, Lifetime.EPHEMERAL), false);
        describe(number, NodeKind.APPLICATION);
    }

    private void describe(int number, NodeKind kind) {
        cluster.post(
                LocalCluster.id(number),
                new Input.Described(new NodeDescription(kind, true, Optional.empty(), Map.of(), List.of(), false)));
        cluster.run(SOON);
    }

    private void stop(int number) {
        cluster.stop(number);
        cluster.run(SOON);
    }

    private void require(int instances) {
        submit(new Command.Assign(ReplicatedSettings.MIN_INSTANCES, Integer.toString(instances)));
    }

    private void submit(Command command) {
        long token = cluster.client.request(
                1, each -> new Input.Submit(each, cluster.client.newCommandId(1), "operator", command, SOON.toNanos()));
        cluster.client.await(1, token).orElseThrow();
        cluster.run(SOON);
    }

    private boolean hasMarker() {
        return cluster.host(1).keyChanges.stream()
                .anyMatch(change -> change.key().equals("awa/has-applications"));
    }

    private List<String> reported() {
        return cluster.host(1).snapshot().status().problems().stream()
                .filter(problem -> problem.code() == ProblemCode.TOO_FEW_INSTANCES)
                .map(problem -> problem.severity().name() + " " + problem.message())
                .toList();
    }
}
