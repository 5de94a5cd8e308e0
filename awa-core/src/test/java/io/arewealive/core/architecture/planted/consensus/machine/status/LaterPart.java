package io.arewealive.core.architecture.planted.consensus.machine.status;

public final class LaterPart {}
