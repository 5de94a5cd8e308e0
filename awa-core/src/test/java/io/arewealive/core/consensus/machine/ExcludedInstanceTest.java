package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances that share only their database, in virtual time. Instance 1 is the first active one. */
@Tag("slow")
class ExcludedInstanceTest {
    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration WATCHED = Duration.ofSeconds(6);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    ExcludedInstanceTest() {
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    }

    private void startSeparated(Lifetime lifetime, Duration together) {
        cluster.join(LocalCluster.node(1, lifetime), false);
        cluster.run(SOON);
        cluster.network.cut(1, 2);
        database.start(2);
        cluster.run(together);
        assertTrue(status(1).quorum(), cluster::describe);
    }

    private void pause(int number, Duration time) {
        cluster.host(number).frozen = true;
        cluster.run(time);
        cluster.host(number).frozen = false;
        cluster.run(SOON);
    }

    private void crash(int number) {
        cluster.host(number).isOff = true;
        cluster.kill(number);
    }

    private Duration awaitTakeover(int number) {
        return cluster.runUntil(
                Duration.ofMinutes(1), "the takeover", () -> status(number).quorum());
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }

    @Test
    void namesTheActiveInstanceOnceInTheLogAndInTheStatus() {
        String text = "cannot reach n1 at 127.0.0.1:7801";
        startSeparated(Lifetime.EPHEMERAL, Duration.ofSeconds(20));

        String problems = status(2).problems().toString();
        assertTrue(
                List.of(text, "runs no jobs", "firewall, NAT, awa.node.host", "awa.cluster").stream()
                        .allMatch(problems::contains),
                problems);
        assertTrue(cluster.host(2).logLines.toString().contains(text));

        cluster.run(Duration.ofMinutes(2));
        assertEquals(
                1,
                cluster.host(2).logLines.stream()
                        .filter(line -> line.toString().contains(text))
                        .count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clusterReportsTheInstanceUntilItStops(boolean isCleanStop) {
        database.hasReceivers = true;
        startSeparated(Lifetime.EPHEMERAL, Duration.ofSeconds(70));
        assertTrue(cluster.host(2).snapshot().isReportedByCluster());
        assertTrue(status(1).problems().toString().contains("n2 at 127.0.0.1:7802"), cluster::describe);

        if (isCleanStop) {
            cluster.stop(2);
        } else {
            crash(2);
        }
        cluster.run(SimDatabase.TIMEOUT.multipliedBy(2));

        assertFalse(status(1).problems().toString().contains("n2"), cluster::describe);
    }

    @Test
    void clusterStillReportsTheInstanceAfterADatabaseOutage() {
        startSeparated(Lifetime.EPHEMERAL, Duration.ofSeconds(70));

        restartDatabase();

        assertTrue(status(1).problems().toString().contains("n2 at 127.0.0.1:7802"), cluster::describe);
    }

    @Test
    void databaseOutageDoesNotCountAsTimeToJoin() {
        startSeparated(Lifetime.EPHEMERAL, WATCHED);

        restartDatabase();

        assertFalse(status(1).problems().toString().contains("n2"), cluster::describe);
    }

    private void restartDatabase() {
        database.disconnect(1, 2);
        cluster.run(Duration.ofMinutes(1));
        database.cutOff.clear();
        cluster.run(SOON);
        assertTrue(status(1).quorum(), cluster::describe);
    }

    @Test
    void raisesItsOwnAlertIfTheActiveInstanceHasNoReceiver() {
        startSeparated(Lifetime.EPHEMERAL, Duration.ofSeconds(20));

        assertFalse(cluster.host(2).snapshot().isReportedByCluster());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void pauseOfTheActiveInstanceCausesNoTakeover(int seconds) {
        startSeparated(Lifetime.EPHEMERAL, WATCHED);

        pause(1, Duration.ofSeconds(seconds));
        pause(1, Duration.ofSeconds(seconds));

        assertTrue(status(1).quorum() && !status(2).quorum(), cluster::describe);
        assertEquals(
                List.of(),
                status(2).nodes().stream()
                        .filter(node -> node.name().equals("n1"))
                        .toList());
    }

    @Test
    void displacedInstanceAlsoWaitsForItsSuccessor() {
        startSeparated(Lifetime.EPHEMERAL, WATCHED);
        pause(1, SimDatabase.TIMEOUT.plus(SOON));
        cluster.run(WATCHED);
        assertTrue(status(2).quorum(), cluster::describe);

        pause(2, Duration.ofSeconds(3));

        assertTrue(status(2).quorum() && !status(1).quorum(), cluster::describe);
    }

    @Test
    void takesOverAfterACrashWhenTheTimeoutHasPassed() {
        startSeparated(Lifetime.EPHEMERAL, WATCHED);

        crash(1);

        assertTrue(awaitTakeover(2).minus(SimDatabase.TIMEOUT).abs().toSeconds() < 2, cluster::describe);
        assertEquals(1, status(2).epoch());
    }

    @ParameterizedTest
    @EnumSource
    void takesOverAtOnceAfterACleanStop(Lifetime lifetime) {
        startSeparated(lifetime, WATCHED);

        cluster.stop(1);

        assertTrue(awaitTakeover(2).compareTo(SOON) < 0, cluster::describe);
    }

    @Test
    void freshReplacementTakesOverAtOnce() {
        startSeparated(Lifetime.EPHEMERAL, Duration.ofSeconds(2));

        crash(1);

        assertTrue(awaitTakeover(2).compareTo(SOON) < 0, cluster::describe);
    }

    @Test
    void formerMemberTakesOverAtOnce() {
        database.quorum = QuorumSetting.DATABASE;
        database.start(1);
        cluster.run(SOON);
        database.start(2);
        cluster.run(SOON);
        cluster.network.cut(1, 2);
        cluster.run(Duration.ofSeconds(20));

        crash(1);

        assertTrue(awaitTakeover(2).compareTo(SOON) < 0, cluster::describe);
    }
}
