package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.internal.LossDismissal;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends the maintenance window of an instance, and what does not. */
@Tag("slow")
class DrainTest {

    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofSeconds(45);
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    DrainTest() {
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void windowOutlastsAPause(int drained) {
        start(2);
        drain(drained);

        cluster.host(drained).frozen = true;
        cluster.run(PAUSE);
        cluster.client.writeAndWait(3 - drained, LossDismissal.upTo(0)).orElseThrow();
        cluster.host(drained).frozen = false;
        cluster.run(SOON.multipliedBy(3));

        assertEquals(NodeState.ONLINE, row(3 - drained, drained).state());
        assertTrue(row(drained, drained).isDrained());
    }

    @Test
    void windowOutlastsACrash() {
        start(3);
        drain(3);

        cluster.kill(3);
        cluster.run(PAUSE);
        assertFalse(cluster.host(1).snapshot().status().voters().contains("n3"));
        cluster.boot(cluster.host(3));
        cluster.run(SOON);

        assertTrue(row(3, 3).isDrained());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void windowOutlastsACrashWithoutADataDirectory(int instances) {
        start(instances);
        drain(1);
        Instant until = row(1, 1).maintenance().orElseThrow().until();

        cluster.kill(1);
        cluster.run(PAUSE);
        cluster.join(
                new Node(
                        LocalCluster.id(9),
                        "n1",
                        "127.0.0.1",
                        7809,
                        Lifetime.EPHEMERAL,
                        Votes.AUTO,
                        false,
                        true,
                        false),
                false);
        cluster.run(SOON.multipliedBy(5));

        assertTrue(row(9, 9).isDrained());
        Instant inherited = row(9, 9).maintenance().orElseThrow().until();
        assertTrue(Duration.between(until, inherited).abs().compareTo(SOON) < 0);
    }

    @Test
    void drainedInstanceThatNeverReturnsIsRemovedWithoutAWarning() {
        start(2);
        drain(2);

        cluster.kill(2);
        cluster.run(WINDOW.plus(SOON));

        ClusterStatus status = cluster.host(1).snapshot().status();
        assertEquals(1, status.nodes().size());
        assertEquals(Severity.INFO, status.severity());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void cleanStopEndsTheWindow(int instances) {
        start(instances);
        drain(1);

        restart(1);

        assertEquals(Optional.empty(), row(1, 1).maintenance());
    }

    @Test
    void windowOfTheClusterSurvivesACleanStop() {
        start(1);
        drain(1);
        begin(Optional.empty());

        restart(1);

        assertTrue(row(1, 1).maintenance().orElseThrow().wholeCluster());
    }

    @Test
    void windowOfAPermanentNodeSurvivesACleanStop() {
        start(1);
        cluster.join(LocalCluster.node(2, Lifetime.PERMANENT), false);
        cluster.run(SOON);
        drain(2);

        restart(2);

        assertTrue(row(2, 2).isDrained());
    }

    private void start(int instances) {
        for (int number = 1; number <= instances; number++) {
            database.start(number);
            cluster.run(SOON);
        }
    }

    private void restart(int number) {
        cluster.stop(number);
        cluster.boot(cluster.host(number));
        cluster.run(SOON.multipliedBy(3));
    }

    private void drain(int number) {
        begin(Optional.of(LocalCluster.id(number)));
    }

    private void begin(Optional<NodeId> node) {
        var command = new Command.BeginMaintenance(node, WINDOW.toMillis(), "heap dump");
        long token = cluster.client.request(
                1, each -> new Input.Submit(each, cluster.client.newCommandId(1), "operator", command, SOON.toNanos()));
        cluster.client.await(1, token).orElseThrow();
        cluster.run(Duration.ofSeconds(1));
    }

    private NodeStatus row(int viewer, int node) {
        return cluster.host(viewer).snapshot().status().nodes().stream()
                .filter(each -> each.id().equals(LocalCluster.id(node)))
                .findFirst()
                .orElseThrow();
    }
}
