package io.arewealive.core.architecture.planted.consensus.machine.context;

import io.arewealive.core.architecture.planted.consensus.machine.status.LaterPart;

final class OpenState {
    final LaterPart part = new LaterPart();
}
