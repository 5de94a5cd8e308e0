package io.arewealive.core.failover.leadership;

import io.arewealive.core.runtime.StartupWait;
import io.arewealive.failover.ClusterLock;
import java.time.Duration;
import java.util.function.Consumer;

/** Acquires and releases real locks without blocking. */
public final class SimLocks {

    private final NodeLocks locks;

    public SimLocks(ControllerContext context) {
        locks = new NodeLocks(context, StartupWait.none(), () -> {});
    }

    public void attempt(Duration atMost, Consumer<ClusterLock> then) {
        locks.tick();
        HeldLock lock = locks.newLock("lock");
        lock.acquire(atMost, LockLease.WRITE_TIMEOUT, outcome -> {
            if (outcome.isDone() && lock.isHeld()) {
                then.accept(lock);
            }
        });
    }
}
