package io.arewealive.core.settings.types;

import java.time.Duration;

/** Timing presets for failure detection and leases, by type of network. */
public enum Profile {
    /** A local network with ordinary machines. */
    DEFAULT(200, 600, 150, 2),
    /** A quiet local network, for applications that need the shortest possible failover. */
    FAST(40, 180, 80, 1),
    /** A wide area network. */
    WAN(500, 3_000, 2_000, 15);

    private final int heartbeatMillis;
    private final int suspectMillis;
    private final int confirmMillis;
    private final int leaseSeconds;

    Profile(int heartbeatMillis, int suspectMillis, int confirmMillis, int leaseSeconds) {
        this.heartbeatMillis = heartbeatMillis;
        this.suspectMillis = suspectMillis;
        this.confirmMillis = confirmMillis;
        this.leaseSeconds = leaseSeconds;
    }

    /** Returns the timing of the failure detector. */
    public LivenessSettings liveness() {
        return new LivenessSettings(
                Duration.ofMillis(heartbeatMillis), Duration.ofMillis(suspectMillis), Duration.ofMillis(confirmMillis));
    }

    /** Returns how long a leader may be silent before another node takes over. */
    public Duration lease() {
        return Duration.ofSeconds(leaseSeconds);
    }
}
