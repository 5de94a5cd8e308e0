package io.arewealive.core.simulation;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** What the simulated applications share, whether they use a whole cluster or only its store. */
abstract class World {
    final SplittableRandom random;
    final LocalCluster cluster;
    final Trace trace;
    final ExclusiveWork work = new ExclusiveWork(this);
    final List<SimThread> threads = new ArrayList<>();
    LeaseTiming timing = new LeaseTiming(Duration.ofSeconds(2));

    World(long seed, Trace.Detail detail) {
        random = new SplittableRandom(~seed);
        cluster = new LocalCluster(random.nextLong());
        cluster.clockMillis = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        trace = new Trace(cluster, detail);
    }

    abstract boolean has(Plan.Work kind, SimHost host);

    abstract boolean haveFaultsEnded();

    /** Returns the time after which the store may end the lease of this fencing token. */
    abstract long grantedUntilNanos(long token);

    /** Returns whether docs/guarantees.md excludes that work of these two epochs overlaps. */
    boolean areExclusive(Epoch one, Epoch other) {
        return true;
    }

    /** Returns whether it excludes that both run the same due time. */
    boolean shareDueTimes(Epoch one, Epoch other) {
        return true;
    }

    /** Returns whether it promises that no fencing token is granted twice. */
    boolean areTokensUnique() {
        return true;
    }

    final void repeat(long nanos, Runnable action) {
        action.run();
        cluster.after(nanos, () -> repeat(nanos, action));
    }

    final <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
