package io.arewealive.core.failover.jobs.rules;

import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The lease of a run in progress. It has a record of its own, because that of the run must outlive it.
 *
 * @param number the fencing token
 * @param holder the content of the record; empty if it cannot be read
 */
public record RunLease(long number, Optional<Holder> holder) {

    /**
     * The run that holds a lease.
     *
     * @param start the incarnation of its node
     * @param exitProofDigest the digest of the secret that proves the end of its process; empty if no guard watches it
     */
    public record Holder(NodeId node, long start, Instant due, String exitProofDigest) {}

    /** Returns whether this run holds the lease. */
    public boolean isOf(ScheduledRun run) {
        return holder.filter(
                        each -> run.isOf(each.node(), each.start()) && run.due().equals(each.due()))
                .isPresent();
    }
}
