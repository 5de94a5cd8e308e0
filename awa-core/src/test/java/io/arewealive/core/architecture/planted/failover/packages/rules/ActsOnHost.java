package io.arewealive.core.architecture.planted.failover.packages.rules;

import io.arewealive.core.architecture.planted.failover.packages.host.HostPart;

final class ActsOnHost {
    final HostPart part = new HostPart();
    final Thread thread = Thread.currentThread();
}
