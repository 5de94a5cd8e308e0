package io.arewealive.core.consensus.raft;

import java.time.Duration;

/**
 * Timing and limits of the replicated log.
 *
 * @param heartbeat how often a leader without new entries sends heartbeats
 * @param electionMin the minimum silence of a leader after which a voter campaigns on its own
 * @param electionMax the maximum of that time
 * @param jitterMin the minimum delay of a pre-vote after the failure detector has lost the leader
 * @param jitterMax the maximum of that delay
 * @param pullWait how long a pull waits for new entries; a dead upstream node is replaced after this time plus twice
 *     {@code heartbeat}
 * @param maxBatchBytes the payload of an append message, pull reply or part of a snapshot
 * @param maxInFlight the maximum number of append messages in transit to one follower
 * @param maxUncommitted the maximum number of accepted proposals that are not committed; further ones are rejected as
 *     busy
 * @param maxSnapshotBytes the maximum size of an accepted snapshot
 * @param promoteWithin how many entries a node may be behind the end of the log to become a voter
 */
public record RaftTiming(
        Duration heartbeat,
        Duration electionMin,
        Duration electionMax,
        Duration jitterMin,
        Duration jitterMax,
        Duration pullWait,
        int maxBatchBytes,
        int maxInFlight,
        int maxUncommitted,
        int maxSnapshotBytes,
        int promoteWithin) {}
