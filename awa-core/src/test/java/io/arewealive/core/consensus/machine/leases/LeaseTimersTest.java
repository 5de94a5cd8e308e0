package io.arewealive.core.consensus.machine.leases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the Raft leader ends leases of 2 s, in milliseconds. */
@Tag("C2")
class LeaseTimersTest {
    private final LeaseNode node = new LeaseNode();

    @Test
    void expiresOnePercentLateAndRepeatsThat() {
        node.become(RaftRole.LEADER);
        assertEquals(Long.MAX_VALUE, node.expiry.deadlineNanos());
        long lease = node.grant("awa/leadership/task");
        node.at(500);
        node.write(new KvWrite.Renew(lease));

        assertEquals(2_520, node.deadlineMillis());
        assertEquals(List.of(), node.at(2_519));
        assertEquals(new Command.ExpireLease(lease, 1), node.at(2_520).get(0).command());

        assertFalse(node.expiry.restart(List.of(lease)), "the expiry may be applied");
        assertEquals(2_520 + 2 * CommandSubmissions.OWN_TIMEOUT_NANOS / LeaseNode.MILLI, node.deadlineMillis());
        node.apply(node.at(node.deadlineMillis()).get(0));
        assertEquals(List.of(), node.at(100_000));
        assertEquals(Long.MAX_VALUE, node.expiry.deadlineNanos());
    }

    @ParameterizedTest
    @CsvSource({
        "key, 300, 1400, 2020",
        "key, 300, 1401, 3721",
        "awa/leadership/task, 300, 100, 2320",
        "awa/leadership/task, 11000, 100, 12120"
    })
    void newLeaderAllowsForKeepAlivesAndForATimeWithoutQuorum(String key, long lastContact, long election, long end) {
        node.become(RaftRole.FOLLOWER);
        long lease = node.grant(key);
        node.at(lastContact);
        node.lastReplicationMillis = lastContact;
        node.become(RaftRole.CANDIDATE);
        assertEquals(List.of(), node.at(lastContact + election));

        node.become(RaftRole.LEADER);

        assertEquals(end, node.endMillis(lease));
    }

    @ParameterizedTest
    @CsvSource({"1, false, 1020", "0, false, 2020", "1, true, 2020"})
    void silenceOfTheDatabaseCountsOnlyForEntriesBeforeIt(long lastIndex, boolean isCaughtUp, long end) {
        node.silence = Optional.of(new RaftView.Silence(1, lastIndex, (LeaseNode.START - 1_000) * LeaseNode.MILLI));
        if (isCaughtUp) {
            node.context.member().caughtUp();
        }
        node.become(RaftRole.LEADER);

        assertEquals(end, node.endMillis(node.grant("key")));
    }

    @Test
    void forgetsTheTimersOfEndedLeasesOnly() {
        node.context.member().caughtUp();
        node.become(RaftRole.LEADER);
        long kept = node.grant("awa/lock/kept");
        for (int i = 0; i < 102; i++) {
            assertEquals(i > 0, node.expiry.endNanos(kept + 1).isPresent());
            node.write(new KvWrite.Revoke(node.grant("awa/lock/brief")));
        }

        assertEquals(OptionalLong.empty(), node.expiry.endNanos(kept + 1));
        assertEquals(2_020, node.endMillis(kept));
        assertEquals(1, node.at(50).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"key", "awa/lock/job"})
    void oneStepHandlesAtMost500Leases(String prefix) {
        node.context.member().caughtUp();
        node.become(RaftRole.LEADER);
        IntStream.range(0, 501).forEach(each -> node.grant(prefix + each));
        long due = node.deadlineMillis();

        assertEquals(List.of(500, 1), List.of(node.at(due).size(), node.at(due).size()));
    }

    @ParameterizedTest
    @CsvSource({"true, 0, 2003", "true, 60000, 2000", "false, 0, 2003", "false, 60000, 2003"})
    void lockEndsByItsStoredTimeButNotByAJumpOfTheClock(boolean wasCaughtUp, long jump, long end) {
        if (wasCaughtUp) {
            node.context.member().caughtUp();
        }
        node.become(RaftRole.LEADER);
        long lease = node.grant("awa/lock/report");
        node.context.member().caughtUp();
        assertEquals(List.of(), node.at(49));
        node.apply(node.at(50).get(0));
        assertEquals(List.of(), node.at(100));
        node.become(RaftRole.FOLLOWER);
        node.clockOffsetMillis = jump;
        node.at(200);

        node.become(RaftRole.LEADER);

        assertEquals(end, node.deadlineMillis());
        assertEquals(
                List.of(new Command.ExpireLease(lease, 0)),
                node.at(end).stream().map(Envelope::command).toList());
    }

    @Test
    void storedEndOfAnEarlierTermOrAnotherLeaseDoesNotCount() {
        node.become(RaftRole.LEADER);
        long lease = node.grant("awa/lock/report");
        node.write(new KvWrite.Set("awa/lock-end/report", KvValue.of("0@1"), 0));
        assertEquals(List.of(), node.at(50), "it has not caught up");
        node.context.member().caughtUp();
        node.apply(node.at(250).get(0));

        node.write(new KvWrite.Renew(lease));
        node.apply(node.at(300).get(0));

        assertEquals(
                "1@" + (LeaseNode.START + 2_253),
                node.context
                        .state()
                        .kv()
                        .find("awa/lock-end/report")
                        .orElseThrow()
                        .value()
                        .text());
        assertEquals(List.of(), node.at(2_252));
    }

    @ParameterizedTest
    @CsvSource({"500, 0, 500", "-500, -510, 0"})
    void clocksOfAllVotersMustBeKnownAndCountWithTheirError(long offset, long earliest, long latest) {
        NodeId other = LocalCluster.id(2);
        Now now = node.context.clock().now();
        node.context.liveness().monitor(Map.of(other, true), now);
        node.context.liveness().received(other, 1, true, now);
        assertTrue(ClockRange.of(node.context).isPresent());
        node.voters = Membership.of(Set.of(LocalCluster.id(1), other));
        node.become(RaftRole.LEADER);
        assertEquals(Optional.empty(), ClockRange.of(node.context));

        node.context.peers().measured(other, new RoundTrip(10, offset, now.nanos(), now.wallMillis() + offset));

        assertEquals(
                Optional.of(new ClockRange(now.wallMillis() + earliest, now.wallMillis() + latest)),
                ClockRange.of(node.context));
    }

    @ParameterizedTest
    @CsvSource({"MAJORITY, 2820", "WHEEL, 2320", "DATABASE, 3020"})
    void newLeaderCountsFromTheLastKeepAliveThatItsQuorumCannotExclude(QuorumRule rule, long end) {
        node.voters = Membership.of(Set.of(LocalCluster.id(1), LocalCluster.id(2), LocalCluster.id(3)), rule);
        node.deciders = node.voters;
        node.lastReplicationMillis = 300;
        node.become(RaftRole.FOLLOWER);
        long lease = node.grant("awa/leadership/task");
        node.at(1_000);
        assertEquals(
                700 * LeaseNode.MILLI, LeaderSilences.report(node.context, 1).nanos());

        node.keepAlives.received(LocalCluster.id(3), new LeaseMessage.LeaderSilence(1, 200 * LeaseNode.MILLI));
        node.become(RaftRole.LEADER);

        assertEquals(end, node.endMillis(lease));
    }

    @Test
    void lockOfANewEpochDoesNotInheritTheAgeOfOneWithItsNumber() {
        node.context.member().caughtUp();
        node.become(RaftRole.FOLLOWER);
        node.grant("awa/lock/report");
        node.at(1_500);
        ClusterState snapshot = node.context.state();
        node.context.beginEpoch(Epoch.FIRST.next(new UUID(1, 1)));
        node.context.stateRestored(snapshot);
        node.context.member().caughtUp();

        node.become(RaftRole.LEADER);
        node.apply(node.at(1_550).get(0));

        assertEquals(
                "0@" + (LeaseNode.START + 3_503),
                snapshot.kv().find("awa/lock-end/report").orElseThrow().value().text());
    }
}
