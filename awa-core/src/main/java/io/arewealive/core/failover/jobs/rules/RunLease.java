package io.arewealive.core.failover.jobs.rules;

import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The lease of a run in progress. The lease has its own record, because the run record must outlive the lease.
 *
 * @param number the fencing token
 * @param holder the content of the record; empty if it cannot be read
 */
public record RunLease(long number, Optional<Holder> holder) {

    /**
     * Identifies the run that holds a lease.
     *
     * @param start the incarnation of the run's node
     * @param exitProofDigest the digest of the secret that proves that the run's process has exited; empty if the
     *     process has no guard process
     */
    public record Holder(NodeId node, long start, Instant due, String exitProofDigest) {}

    /** Returns true if the given run holds this lease. */
    public boolean isOf(ScheduledRun run) {
        return holder.filter(
                        each -> run.isOf(each.node(), each.start()) && run.due().equals(each.due()))
                .isPresent();
    }
}
