package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.step.LivenessTiming;
import java.util.Map;

/**
 * Timing and limits in effect: from the node's own configuration, and from the cluster-wide settings once they are known.
 *
 * @param liveness timing of the failure detector
 * @param raft timing of the replicated log
 * @param votersMax the maximum number of voters
 * @param overruled settings whose value in the node's own configuration differs from the cluster: the effective value by key
 */
public record Tuning(
        LivenessTiming liveness, RaftTiming raft, int votersMax, SizeLimits sizes, Map<String, String> overruled) {

    /** Copies the map. */
    public Tuning {
        overruled = Map.copyOf(overruled);
    }
}
