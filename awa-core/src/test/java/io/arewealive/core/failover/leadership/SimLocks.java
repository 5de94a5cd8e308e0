package io.arewealive.core.failover.leadership;

import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvValue;
import java.time.Duration;
import java.util.function.Consumer;

/** Acquires real locks without blocking. */
public final class SimLocks {
    private SimLocks() {}

    public static void attempt(ControllerContext context, Duration atMost, Consumer<ClusterLock> then) {
        var lock = new HeldLock(context, "lock", KvValue.of("holder"));
        lock.acquire(atMost, outcome -> {
            if (outcome.isDone() && lock.isHeld()) {
                then.accept(lock);
            }
        });
    }
}
