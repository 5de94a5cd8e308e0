package io.arewealive.core.node;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Logs warnings while a node has jobs or leader tasks but cannot run them. Called from one thread. */
final class IdleLog {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /**
     * The delay before the first warning. It is longer than a cluster takes to form again after all its instances have
     * stopped.
     */
    private static final Duration FIRST_WARNING = Duration.ofSeconds(30);

    private static final Duration REPETITION = Duration.ofMinutes(10);

    private final Supplier<ClusterStatus> status;
    private OptionalLong idleSinceNanos = OptionalLong.empty();
    private Duration nextWarning = FIRST_WARNING;

    IdleLog(Supplier<ClusterStatus> status) {
        this.status = status;
    }

    void update(boolean isIdle, long nowNanos) {
        if (!isIdle) {
            if (!nextWarning.equals(FIRST_WARNING) && status.get().quorum()) {
                LOG.info(
                        "node={} can run jobs and leader tasks again",
                        status.get().viewer());
            }
            idleSinceNanos = OptionalLong.empty();
            nextWarning = FIRST_WARNING;
            return;
        }
        idleSinceNanos = OptionalLong.of(idleSinceNanos.orElse(nowNanos));
        Duration idle = Duration.ofNanos(nowNanos - idleSinceNanos.getAsLong());
        if (idle.compareTo(nextWarning) >= 0) {
            nextWarning = idle.plus(REPETITION);
            ClusterStatus now = status.get();
            LOG.warn(
                    "node={} has been unable to run jobs and leader tasks for {} s: {}",
                    now.viewer(),
                    idle.toSeconds(),
                    now.idleReason().orElse("it has not joined the cluster"));
        }
    }
}
