package io.arewealive.core.consensus.machine.leases;

import static io.arewealive.core.simulation.LocalCluster.id;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.step.LeaseMessage.LeaderSilence;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.simulation.LocalCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has just become the leader of three voters. It last heard its predecessor at the time 400. */
class LeaderSilencesTest {
    private static final long NOW = 1_000;
    private static final long TERM = 5;

    private final MachineContext context = newLeader();
    private final LeaderSilences silences = new LeaderSilences(context);

    @ParameterizedTest
    @CsvSource({"2, 100, 900", "3, 600, 400", "2, 900, 400", "2, -50, 1000"})
    void countsFromTheLatestContactWithinTheQuorum(int voter, long silence, long expected) {
        silences.reported(id(voter), new LeaderSilence(TERM, silence));

        assertEquals(expected, silences.lastKeepAliveNanos());
    }

    @ParameterizedTest
    @CsvSource({"2, 4", "2, 6", "4, 5"})
    void ignoresOtherTermsAndObservers(int sender, long term) {
        silences.reported(id(sender), new LeaderSilence(term, 600));

        assertEquals(NOW, silences.lastKeepAliveNanos());
    }

    @Test
    void countsFromOwnContactIfAllOthersAreEarlier() {
        silences.reported(id(2), new LeaderSilence(TERM, 900));
        silences.reported(id(3), new LeaderSilence(TERM, 800));

        assertEquals(400, silences.lastKeepAliveNanos());
    }

    @Test
    void ignoresTheSameTermOfAnEarlierEpoch() {
        silences.reported(id(2), new LeaderSilence(TERM, 600));
        context.beginEpoch(context.epoch().next(new UUID(1, 1)));
        assertEquals(NOW, silences.lastKeepAliveNanos());

        silences.reported(id(3), new LeaderSilence(TERM, 100));
        assertEquals(900, silences.lastKeepAliveNanos());
    }

    private static MachineContext newLeader() {
        var cluster = new LocalCluster(1);
        Membership voters = Membership.of(Set.of(id(1), id(2), id(3)));
        var raft = new RaftView(
                RaftRole.LEADER,
                TERM,
                Optional.of(id(1)),
                1,
                1,
                1,
                TERM,
                1,
                voters,
                true,
                voters,
                0,
                400,
                true,
                Map.of(),
                Map.of(),
                new RaftView.Database(false, false, false, 0, false, List.of(), Optional.empty()));
        return new MachineContext(
                cluster.setup(cluster.start(1, true)),
                new ClusterState(LocalCluster.CLUSTER),
                raft,
                new FailureDetector(LocalCluster.LIVENESS),
                new Now(NOW, 1));
    }
}
