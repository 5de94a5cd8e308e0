package io.arewealive.core.settings.types;

import java.time.Duration;

/**
 * The timing of the failure detector.
 *
 * @param heartbeatInterval the interval between heartbeats
 * @param suspect how long a node must be silent to become suspect
 * @param confirm how much longer a suspect node must be silent to be marked as offline
 */
public record LivenessSettings(Duration heartbeatInterval, Duration suspect, Duration confirm) {}
