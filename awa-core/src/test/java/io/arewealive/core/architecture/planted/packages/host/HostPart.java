package io.arewealive.core.architecture.planted.packages.host;

public final class HostPart {}
