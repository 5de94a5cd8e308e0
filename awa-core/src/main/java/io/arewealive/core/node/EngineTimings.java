package io.arewealive.core.node;

import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.machine.context.Tuning;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.settings.AwaConfig;
import java.time.Duration;
import java.util.Map;

/** Derives the Raft timing from the timing of the failure detector. */
final class EngineTimings {

    private static final int MAX_BATCH_BYTES = 256 * 1024;
    private static final int MAX_IN_FLIGHT = 16;
    private static final int MAX_UNCOMMITTED = 8_192;
    private static final int MAX_SNAPSHOT_BYTES = 256 * 1024 * 1024;
    private static final int PROMOTE_WITHIN = 100;

    private EngineTimings() {}

    static Tuning tuning(AwaConfig config, Map<String, String> overruled) {
        return new Tuning(liveness(config), raft(config), config.votersMax(), SizeLimits.STANDARD, overruled);
    }

    private static LivenessTiming liveness(AwaConfig config) {
        return new LivenessTiming(
                config.liveness().heartbeatInterval(),
                config.liveness().suspect(),
                config.liveness().confirm());
    }

    /**
     * Calculates the Raft timing.
     *
     * <p>A Raft leader sends messages slightly more often than heartbeats are due, so that these messages and their
     * replies count as heartbeats. Normally the failure detector triggers an election. Raft's own election timeout is a
     * fallback, and expires only after the failure detector should have triggered the election.
     *
     * <p>The other durations are proportional to the suspect timeout. For example, with a suspect timeout of 600 ms,
     * the election jitter is 20 to 70 ms, and a request to pull log entries waits up to 500 ms for new entries.
     */
    private static RaftTiming raft(AwaConfig config) {
        Duration beat = config.liveness().heartbeatInterval();
        Duration suspect = config.liveness().suspect();
        Duration electionTimeout = suspect.plus(beat.multipliedBy(2));
        return new RaftTiming(
                beat.multipliedBy(19).dividedBy(20),
                electionTimeout,
                electionTimeout.multipliedBy(2),
                suspect.dividedBy(30),
                suspect.multipliedBy(7).dividedBy(60),
                suspect.multipliedBy(5).dividedBy(6),
                MAX_BATCH_BYTES,
                MAX_IN_FLIGHT,
                MAX_UNCOMMITTED,
                MAX_SNAPSHOT_BYTES,
                PROMOTE_WITHIN);
    }
}
