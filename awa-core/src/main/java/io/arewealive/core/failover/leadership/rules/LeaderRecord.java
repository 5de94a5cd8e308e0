package io.arewealive.core.failover.leadership.rules;

import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The holder of a leadership, as stored in the cluster. The record is bound to a lease whose number is the fencing
 * token.
 *
 * @param node the id of the holder
 * @param name the name of the holder when it became the leader
 * @param start the incarnation of the holder. After a restart, the node uses it to recognize that the holder's process
 *     has exited
 * @param exitProofDigest the digest of the secret that proves that the holder's process has exited; empty if there is
 *     no guard process
 * @param since when the holder became the leader, by its own clock
 * @param before the name of the previous leader, if known
 * @param why the reasons for electing this node rather than others
 * @param end why the holder is releasing the leadership; empty until then
 * @param isStopOverdue whether a handover has waited unusually long for the holder's work to stop
 */
public record LeaderRecord(
        NodeId node,
        String name,
        long start,
        String exitProofDigest,
        Instant since,
        Optional<String> before,
        List<String> why,
        Optional<String> end,
        boolean isStopOverdue) {
    /** Copies the list. */
    public LeaderRecord {
        why = List.copyOf(why);
    }

    /** Creates the record of a holder whose stop is not overdue. */
    public LeaderRecord(
            NodeId node,
            String name,
            long start,
            String exitProofDigest,
            Instant since,
            Optional<String> before,
            List<String> why,
            Optional<String> end) {
        this(node, name, start, exitProofDigest, since, before, why, end, false);
    }

    LeaderRecord withStopOverdue() {
        return new LeaderRecord(node, name, start, exitProofDigest, since, before, why, end, true);
    }

    LeaderRecord ending(String reason) {
        return new LeaderRecord(node, name, start, exitProofDigest, since, before, why, Optional.of(reason));
    }
}
