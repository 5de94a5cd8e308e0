package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleHooksTest {

    @ParameterizedTest
    @CsvSource({
        "proxy, false, ONLINE, 1",
        ", false, ONLINE, 1",
        "mailer, false, ONLINE, 0",
        "proxy, false, OFFLINE, 0",
        ", true, ONLINE, 0"
    })
    void hookOfAnOnlineNodeIsIdleIfTheLeaderIsKnownToLackIt(
            String hookOfLeader, boolean isEarlierVersion, NodeState stateOfOther, int problems) {
        long protocol = isEarlierVersion ? Protocol.LONG_LEASES : Protocol.VERSION;
        NodeStatus leader =
                NodeStatus.COLUMNS.with(Statuses.node("db-1", NodeState.ONLINE, ""), Map.of("protocol", protocol));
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
