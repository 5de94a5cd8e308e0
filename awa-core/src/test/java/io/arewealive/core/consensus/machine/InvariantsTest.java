package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.simulation.LocalCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These checks must not depend on {@code -ea}, so the tests expect no {@link AssertionError}. */
class InvariantsTest {
    private static final Membership PAIR = Membership.of(Set.of(LocalCluster.id(1), LocalCluster.id(2)));

    @ParameterizedTest
    @CsvSource({
        "4, 7, 7, false, decreases",
        "5, 6, 6, false, decreases",
        "5, 7, 8, false, out of order",
        "5, 10, 7, false, out of order",
        "5, 7, 7, true, tie-breaker"
    })
    void impossibleStateOfRaftEndsTheStep(long term, long commit, long applied, boolean isAlone, String violation) {
        var cluster = new LocalCluster(1);
        var context = new MachineContext(
                cluster.setup(cluster.start(1, true)),
                new ClusterState(LocalCluster.CLUSTER),
                view(5, 7, 7, false),
                new FailureDetector(LocalCluster.LIVENESS),
                cluster.now());

        var failure = assertThrows(
                IllegalStateException.class, () -> context.raftStepped(view(term, commit, applied, isAlone)));

        assertTrue(failure.getMessage().endsWith(violation), failure::getMessage);
    }

    private static RaftView view(long term, long commit, long applied, boolean isAlone) {
        return new RaftView(
                RaftRole.LEADER,
                term,
                Optional.empty(),
                commit,
                applied,
                9,
                term,
                1,
                PAIR,
                true,
                isAlone ? Membership.of(Set.of(LocalCluster.id(1))) : PAIR,
                0,
                0,
                true,
                Map.of(),
                Map.of(),
                new RaftView.Database(false, false, false, 0, false, List.of(), Optional.empty()));
    }
}
