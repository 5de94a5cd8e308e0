package io.arewealive.status;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a node in this JVM, independent of the cluster. Liveness and readiness probes are based on it.
 *
 * @param phase where the node is in its lifecycle
 * @param statusAge the time since its main loop last published the status, by the monotonic clock
 * @param keyExpiry when the last of its keys expires; empty if it has none
 * @param dataDirectory its data directory; empty if it stores nothing on disk
 */
public record LocalState(Phase phase, Duration statusAge, Optional<Instant> keyExpiry, Optional<Path> dataDirectory) {

    /** The age at which a status is outdated. A working main loop publishes one every second. */
    public static final Duration MAX_STATUS_AGE = Duration.ofSeconds(5);

    /** The phases of the lifecycle of a node. */
    public enum Phase {
        /** The node has not caught up with the cluster since startup, or the cluster refuses it. */
        JOINING,
        /** The node has joined the cluster. It stays in this phase even if the quorum is lost later. */
        RUNNING,
        /** The node is shutting down or is closed. */
        STOPPING,
        /** The node's main loop has failed, and the node must be restarted. */
        FAILED
    }

    /** Returns whether the main loop is working. This does not depend on the quorum, the disk or other nodes. */
    public boolean isAlive() {
        return phase != Phase.FAILED && statusAge.compareTo(MAX_STATUS_AGE) < 0;
    }
}
