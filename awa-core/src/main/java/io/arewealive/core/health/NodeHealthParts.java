package io.arewealive.core.health;

/** The parts of a node that implement health checks, tags and peer listeners for the public API. */
public record NodeHealthParts(OwnDescription description, HealthChecks checks, PeerListeners listeners) {}
