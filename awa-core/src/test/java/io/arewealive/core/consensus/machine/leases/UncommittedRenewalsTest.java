package io.arewealive.core.consensus.machine.leases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which renewals the Raft leader confirms during a database outage. Leases are granted at 0 ms, and renewed at 1,000 ms. */
@Tag("C2")
class UncommittedRenewalsTest {
    private static final long INDEX = 5;
    private static final String LEADERSHIP = "awa/leadership/task";
    private static final String AWA = KvKeys.ownAuthor("n1");

    private final LeaseNode node = new LeaseNode();
    private final UncommittedRenewals renewals = new UncommittedRenewals(node.context, node.submissions, node.expiry);

    UncommittedRenewalsTest() {
        node.become(RaftRole.LEADER);
    }

    @Test
    void leadershipIsRenewedOnceAllVotersHaveStoredTheEntry() {
        long lease = node.grant(LEADERSHIP);
        appendRenewal(lease, AWA);
        assertFalse(isConfirmedWhenStored(INDEX - 1));
        assertEquals(2_020, node.endMillis(lease));

        assertTrue(isConfirmedWhenStored(INDEX));
        assertEquals(3_020, node.endMillis(lease));
    }

    @Test
    void lockIsNotRenewed() {
        long lease = node.grant("awa/lock/report");
        appendRenewal(lease, AWA);

        assertFalse(isConfirmedWhenStored(INDEX));
        assertEquals(2_020, node.endMillis(lease));
    }

    @Test
    void leaseOfAnApplicationIsNotRenewed() {
        appendRenewal(node.grant("key"), "application");

        assertFalse(isConfirmedWhenStored(INDEX));
    }

    @Test
    void revokedLeaseIsNotRenewed() {
        long lease = node.grant(LEADERSHIP);
        node.write(new KvWrite.Revoke(lease));
        appendRenewal(lease, AWA);

        assertFalse(isConfirmedWhenStored(INDEX));
    }

    @Test
    void laterOutageChecksTheLogFromItsStart() {
        long lease = node.grant(LEADERSHIP);
        assertFalse(isConfirmedWhenStored(INDEX + 1) || isConfirmedWhenStored(0));
        appendRenewal(lease, AWA);

        assertTrue(isConfirmedWhenStored(INDEX));
    }

    private void appendRenewal(long lease, String author) {
        node.at(1_000);
        node.submissions.submit(new Input.Submit(
                1,
                node.submissions.newCommandId(),
                author,
                new Command.Write(new KvWrite.Renew(lease)),
                LeaseNode.LEASE.toNanos()));
        long token = node.raftInputs(RaftInput.Propose.class).get(0).token();
        node.submissions.accepted(new RaftEffect.Accepted(token, INDEX, 1));
    }

    private boolean isConfirmedWhenStored(long index) {
        node.storedByVoters = index;
        node.become(RaftRole.LEADER);
        renewals.tick();
        return node.isConfirmed();
    }
}
