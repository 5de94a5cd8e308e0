package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.RaftView;
import java.util.List;

/**
 * Keeps leader tasks and job runs going during a short database outage. The Raft leader confirms a lease renewal as
 * soon as all voters have stored its log entry, although the entry cannot be committed without the database.
 *
 * <p>No node can expire such a lease early:
 *
 * <ul>
 *   <li>Every later leader of this epoch has the entry, and times the lease from when it applies the entry. An expiry
 *       that follows the entry in the log has no effect.
 *   <li>A new epoch may lack the entry. However, it begins only after the last confirmation, and then gives every lease
 *       its full duration again.
 * </ul>
 *
 * <p>Locks are excluded, because they keep their expiry time in a new epoch. Called from the node's loop only.
 */
public final class UncommittedRenewals {
    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final LeaseExpiry expiry;
    private long checkedIndex;

    public UncommittedRenewals(MachineContext context, CommandSubmissions submissions, LeaseExpiry expiry) {
        this.context = context;
        this.submissions = submissions;
        this.expiry = expiry;
    }

    /** Confirms the renewals that wait only for the database. Call after Raft has processed its inputs. */
    public void tick() {
        RaftView raft = context.raft();
        long stored = raft.database().storedByVoters();
        if (stored == 0) {
            checkedIndex = 0;
        } else if (stored > checkedIndex && raft.applied() == raft.commit()) {
            submissions.confirmRenewals(checkedIndex, stored, this::renew);
            checkedIndex = stored;
        }
    }

    private boolean renew(List<Long> leases) {
        return leases.stream()
                        .allMatch(lease -> context.state().kv().findLock(lease).isEmpty())
                && expiry.restart(leases);
    }
}
