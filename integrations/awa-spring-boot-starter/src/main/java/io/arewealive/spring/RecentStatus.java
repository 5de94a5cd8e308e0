package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.internal.ClusterName;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Caches the status briefly, so that all gauges of one scrape see the same status. Thread-safe. */
final class RecentStatus implements Supplier<ClusterStatus> {

    private static final long MAX_AGE_NANOS = Duration.ofMillis(100).toNanos();

    private final Supplier<Awa> awa;
    private @Nullable ClusterStatus status;
    private long readNanos;

    RecentStatus(Supplier<Awa> awa) {
        this.awa = awa;
    }

    Awa node() {
        return awa.get();
    }

    /** Returns the name of the cluster, without starting the node. */
    String cluster() {
        return awa.get() instanceof ClusterName node ? node.clusterName() : get().cluster();
    }

    @Override
    public ClusterStatus get() {
        Awa node = awa.get(); // outside the lock, because this may wait for bean creation
        synchronized (this) {
            if (status == null || System.nanoTime() - readNanos >= MAX_AGE_NANOS) {
                status = node.status();
                readNanos = System.nanoTime();
            }
            return status;
        }
    }
}
