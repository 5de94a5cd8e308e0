package io.arewealive.core.architecture.planted.failover.packages.host;

public final class HostPart {}
