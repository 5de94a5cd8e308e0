package io.arewealive.core.consensus.machine.leases;

import static io.arewealive.core.simulation.LocalCluster.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a renewal on the Raft leader may bypass the log. The last one in the log was at 1,000 ms. */
@Tag("C2")
class LeaseKeepAlivesTest {
    private final LeaseNode node = new LeaseNode();
    private final long lease;

    LeaseKeepAlivesTest() {
        node.context.member().caughtUp();
        node.become(RaftRole.LEADER);
        lease = node.grant("awa/leadership/task");
        node.at(1_000);
        renew(800);
        node.apply(node.at(1_000).get(0));
    }

    @Test
    void isConfirmedOnlyAfterAQuorumAndForTenSeconds() {
        for (long millis = 2_000; millis < 11_000; millis += 1_000) {
            node.at(millis);
            long token = keepAlive();
            assertEquals(millis + 2_020, node.endMillis(lease));
            assertFalse(node.keepAlives.readEnded(token + 1, true) || node.isConfirmed());
            assertTrue(node.keepAlives.readEnded(token, true) && node.isConfirmed());
        }
        node.at(11_000);

        renew(800);

        assertEquals(1, node.at(11_000).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no quorum", "alone", "database", "leader", "epoch", "timeout"})
    void goesToTheLogIfASuccessorCouldMissIt(String event) {
        long token = keepAlive();
        assertEquals(List.of(), node.at(1_199));
        switch (event) {
            case "alone" -> node.voters = Membership.of(Set.of(id(1), id(2)));
            case "database" -> node.needsDatabase = true;
            case "leader" -> node.keepAlives.leaderChanged();
            case "epoch" -> node.keepAlives.resetForEpoch();
            default -> {}
        }
        node.become(RaftRole.LEADER);

        if (!event.equals("timeout")) {
            node.keepAlives.readEnded(token, !event.equals("no quorum"));
        }

        assertFalse(node.isConfirmed());
        assertEquals(1, node.at(event.equals("timeout") ? 1_200 : 1_199).size());
        assertEquals(Long.MAX_VALUE, node.keepAlives.deadlineNanos());
    }

    @ParameterizedTest
    @CsvSource({"800, 800, 0, 0", "799, 800, 0, 1", "800, 799, 0, 1", "800, 800, 1, 1"})
    void needsEnoughTimeAndAnIdleLog(long timeout, long idle, long unapplied, int entries) {
        node.grant("key");
        node.at(1_000 + idle);
        node.unapplied = unapplied;
        node.become(RaftRole.LEADER);

        renew(timeout);

        assertEquals(entries, node.at(1_000 + idle).size());
    }

    @Test
    void renewalsOfAFormerEpochPermitNoKeepAlive() {
        node.keepAlives.resetForEpoch();

        renew(800);

        assertEquals(1, node.at(1_000).size());
    }

    @Test
    void appliesOnlyToRenewalsOfLeadershipsByAwaItself() {
        var renewal = new Command.Write(new KvWrite.Renew(lease));

        assertFalse(node.keepAlives.handles(new Input.Submit(1, CommandId.madeAt(0), "operator", renewal, 1)));
        node.keepAlives.received(node.context.self(), new LeaseMessage.KeepAlive(1, List.of(lease, node.grant("key"))));
        assertEquals(List.of(), node.raftInputs(RaftInput.Read.class));
    }

    private long keepAlive() {
        renew(800);
        return node.raftInputs(RaftInput.Read.class).get(0).token();
    }

    private void renew(long timeoutMillis) {
        var request = new Input.Submit(
                1,
                CommandId.madeAt(0),
                KvKeys.ownAuthor("n1"),
                new Command.Write(new KvWrite.Renew(lease)),
                timeoutMillis * LeaseNode.MILLI);
        assertTrue(node.keepAlives.handles(request));
        node.keepAlives.renew(request);
    }
}
