package io.arewealive.core.architecture.planted.packages.rules;

import io.arewealive.core.architecture.planted.packages.host.HostPart;

final class ActsOnHost {
    final HostPart part = new HostPart();
    final Thread thread = Thread.currentThread();
}
