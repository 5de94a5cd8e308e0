package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.step.LivenessTiming;
import java.util.Map;

/**
 * The timing and limits in effect. They come from the node's own configuration until the cluster-wide settings are
 * known.
 *
 * @param liveness timing of the failure detector
 * @param raft timing of the replicated log
 * @param votersMax the maximum number of voters
 * @param overruled the effective values, by key, of the settings for which the cluster overrides the node's own
 *     configuration
 */
public record Tuning(
        LivenessTiming liveness, RaftTiming raft, int votersMax, SizeLimits sizes, Map<String, String> overruled) {

    /** Copies the map. */
    public Tuning {
        overruled = Map.copyOf(overruled);
    }
}
