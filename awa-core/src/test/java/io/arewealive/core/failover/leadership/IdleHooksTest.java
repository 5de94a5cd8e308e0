package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleHooksTest {

    @ParameterizedTest
    @CsvSource({"proxy, ONLINE, 1", ", ONLINE, 1", "mailer, ONLINE, 0", "proxy, OFFLINE, 0"})
    void hookOfAnOnlineNodeIsIdleIfTheLeaderLacksIt(String hookOfLeader, NodeState stateOfOther, int problems) {
        NodeStatus leader = Statuses.node("db-1", NodeState.ONLINE, "");
        NodeStatus other = Statuses.node("db-2", stateOfOther, "");
        var holder = new LeaderRecord(
                leader.id(), "db-1", 1, "", Statuses.NOON, Optional.empty(), List.of(), Optional.empty());
        var state = new LeadershipState(
                Optional.of(new HeldLease(holder, 7, 7)),
                List.of(
                        candidate(leader, hookOfLeader == null ? List.of() : List.of(hookOfLeader)),
                        candidate(other, List.of("mailer"))),
                Optional.empty(),
                Optional.empty());

        assertEquals(
                problems,
                IdleHooks.of("master", state, Statuses.cluster(List.of(leader, other)))
                        .size());
    }

    private static Candidate candidate(NodeStatus node, List<String> hooks) {
        return new Candidate(node.id(), node.name(), 0, true, "", "", "", false, hooks);
    }
}
