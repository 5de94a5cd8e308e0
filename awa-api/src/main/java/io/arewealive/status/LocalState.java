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
        /** Has not caught up with the cluster since its start, or the cluster refuses it. */
        JOINING,
        /** Has joined the cluster. A later loss of the quorum does not change this. */
        RUNNING,
        /** Is being closed, or is closed. */
        STOPPING,
        /** Its main loop has failed; it has to be restarted. */
        FAILED
    }

    /** Creates the state of a node without keys and data directory whose status is current. */
    public LocalState(Phase phase) {
        this(phase, Duration.ZERO, Optional.empty(), Optional.empty());
    }

    /** Returns whether the main loop works. This does not depend on the quorum, the disk or other nodes. */
    public boolean isAlive() {
        return phase != Phase.FAILED && statusAge.compareTo(MAX_STATUS_AGE) < 0;
    }
}
