package io.arewealive.core.consensus.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.InstanceEntry.Progress;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule alone keeps node 1, the last of three voters, from recovering its cluster. In whole clusters they mask each other. */
class FormationRulesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final InstanceEntry OWN = entry(1, 100);

    private final DiscoveryView view = new DiscoveryView();
    private final Map<String, DiscoveryRow> rows = new TreeMap<>();
    private long nanos;

    FormationRulesTest() {
        put(ClusterEntry.KEY, new ClusterEntry(new UUID(1, 1), Epoch.FIRST, 0).content());
    }

    @Test
    void waitsOneTimeoutAfterTheClusterWasLastActive() {
        run(TIMEOUT.minusSeconds(1));
        assertObstacle("may still have a quorum");

        run(Duration.ofSeconds(2));
        assertEquals(Optional.empty(), obstacle());
    }

    @Test
    void waitsWhileQuorumOfItsVotersIsRunning() {
        run(TIMEOUT.multipliedBy(2), entry(2, 50));

        assertObstacle("may still have a quorum");
    }

    @Test
    void waitsForNodeThatSendsMessagesButIsNotRegistered() {
        run(TIMEOUT.multipliedBy(2));

        view.heard(id(2), nanos);

        assertObstacle("is not registered in the database");
    }

    @ParameterizedTest
    @CsvSource({"99, false", "100, false", "101, true"})
    void leavesTheRecoveryToNodeWithNewerData(long commit, boolean waits) {
        run(TIMEOUT.multipliedBy(2), entry(4, commit));

        assertEquals(
                waits,
                obstacle().filter(reason -> reason.contains("newer data")).isPresent());
        assertEquals(waits, obstacle().isPresent());
    }

    /** As during the change of a running cluster to a database, if its nodes are paused or cut off. */
    @Test
    void newNodeWithJoinAddressesNeverFormsTheFirstCluster() {
        var empty = new InstanceEntry(
                id(9), "127.0.0.1:7809", false, TIMEOUT, false, Progress.NONE, "n9", false, 1, Protocol.VERSION);
        for (long second = 0; second < 3 * TIMEOUT.toSeconds(); second++) {
            view.read(List.of(), TIMEOUT, Duration.ofSeconds(second).toNanos());
        }

        assertTrue(new FormationRules(true, true)
                .obstacle(view, empty, Membership.none(), false)
                .isPresent());
        assertEquals(Optional.empty(), new FormationRules(true, false).obstacle(view, empty, Membership.none(), false));
    }

    @Test
    void failedReadStartsTheTimeoutAgain() {
        run(Duration.ofSeconds(1), entry(2, 50));
        run(TIMEOUT.multipliedBy(2));
        assertTrue(view.isGone(id(2)));

        view.readFailed();
        run(Duration.ofSeconds(1));

        assertFalse(view.isGone(id(2)));
        assertTrue(obstacle().isPresent());
    }

    /** Reads the table once a second, while node 1 and these nodes renew their rows and send messages. */
    private void run(Duration time, InstanceEntry... others) {
        for (long second = 0; second < time.toSeconds(); second++) {
            nanos += Duration.ofSeconds(1).toNanos();
            put(InstanceEntry.keyOf(OWN.node()), OWN.content());
            for (InstanceEntry other : others) {
                put(InstanceEntry.keyOf(other.node()), other.content());
                view.heard(other.node(), nanos);
            }
            view.read(List.copyOf(rows.values()), TIMEOUT, nanos);
        }
    }

    private void put(String key, String content) {
        rows.put(key, new DiscoveryRow(key, nanos + 1, content));
    }

    private Optional<String> obstacle() {
        return new FormationRules(true, false)
                .obstacle(view, OWN, Membership.of(Set.of(id(1), id(2), id(3))), false)
                .map(FormationRules.Obstacle::reason);
    }

    private void assertObstacle(String text) {
        assertTrue(obstacle().orElse("none").contains(text), obstacle()::toString);
    }

    private static InstanceEntry entry(int number, long commit) {
        var progress = new Progress(Epoch.FIRST.number(), true, commit, commit);
        return new InstanceEntry(
                id(number),
                "127.0.0.1:780" + number,
                false,
                TIMEOUT,
                false,
                progress,
                "n" + number,
                false,
                1,
                Protocol.VERSION);
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(0, number));
    }
}
