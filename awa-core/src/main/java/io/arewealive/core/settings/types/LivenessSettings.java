package io.arewealive.core.settings.types;

import java.time.Duration;

/**
 * The times of the failure detector.
 *
 * @param heartbeatInterval the interval between heartbeats
 * @param suspect how long a node must be silent to become suspect
 * @param confirm how long a suspect node must remain silent to be offline
 */
public record LivenessSettings(Duration heartbeatInterval, Duration suspect, Duration confirm) {}
