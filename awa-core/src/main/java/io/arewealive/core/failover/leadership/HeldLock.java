package io.arewealive.core.failover.leadership;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.failover.ClusterLock;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lock: a key that is bound to a lease. An extension binds the key to a new lease; the fencing token remains the number of the first one.
 * After a write with an unknown outcome, the key may stay until its lease expires.
 */
final class HeldLock implements ClusterLock {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int TENTHS = 10;

    private final ControllerContext context;
    private final String name;
    private final KvValue holder;
    private final long requestedNanos;

    /** Set once the lock is closed. */
    private final AtomicReference<@Nullable Duration> releaseDelay = new AtomicReference<>();

    private volatile long token;
    private volatile Lease lease = new Lease(0, 0, 0);

    /** The current lease, the revision at which the key was bound to it, and until when this node relies on it. */
    private record Lease(long number, long revision, long untilNanos) {}

    HeldLock(ControllerContext context, String name, KvValue holder) {
        this.context = context;
        this.name = name;
        this.holder = holder;
        this.requestedNanos = context.nanos().getAsLong();
    }

    /** Creates the key if it does not exist. The lock may be used only after this has succeeded. */
    void acquire(Duration atMost, Consumer<Outcome> then) {
        long untilNanos = untilNanos(atMost);
        var write = new Command.Write(new KvWrite.All(List.of(new KvWrite.Grant(atMost), setAt(0))));
        context.store().submit(write, WRITE_TIMEOUT, outcome -> {
            bind(outcome, untilNanos);
            token = lease.number();
            then.accept(outcome);
        });
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public boolean isHeld() {
        return releaseDelay.get() == null
                && context.nanos().getAsLong() - lease.untilNanos() < 0
                && !context.snapshot().get().keys().freshness().isLeaseLost(requestedNanos);
    }

    @Override
    public synchronized boolean extend(Duration atMost) {
        KvWrite replacement = replaceLease(atMost);
        long untilNanos = untilNanos(atMost);
        // A shorter lease with an unknown outcome could end while this node relies on the previous one.
        if (!isHeld() || untilNanos - lease.untilNanos() <= 0) {
            return isHeld();
        }
        Outcome outcome = context.write(replacement, WRITE_TIMEOUT);
        bind(outcome, untilNanos);
        if (!outcome.isDone()) {
            String node = context.snapshot().get().status().viewer();
            LOG.warn("node={} lock {} not extended: {}", node, name, outcome.explain());
            return false;
        }
        // A concurrent close may have used the previous lease.
        Optional.ofNullable(releaseDelay.get()).ifPresent(this::release);
        return isHeld();
    }

    @Override
    public void closeAfter(Duration time) {
        if (releaseDelay.compareAndSet(null, time)) {
            release(time);
        }
    }

    @Override
    public void close() {
        closeAfter(Duration.ZERO);
    }

    /** If the write fails, the lease ends by itself. */
    private void release(Duration delay) {
        KvWrite write =
                delay.compareTo(KvWrite.MIN_LEASE) < 0 ? new KvWrite.Revoke(lease.number()) : replaceLease(delay);
        context.store().submit(new Command.Write(write), WRITE_TIMEOUT, outcome -> {});
    }

    private KvWrite replaceLease(Duration time) {
        Lease current = lease;
        // The outcome has the revision of the last change, which must be that of the lock: the revocation must delete
        // no key.
        var unknownEnd = new KvWrite.Set(KvKeys.OWN + KvState.LOCK_ENDS + name, KvValue.of(""), KvWrite.NEW_LEASE);
        return new KvWrite.All(List.of(
                new KvWrite.Grant(time), unknownEnd, setAt(current.revision()), new KvWrite.Revoke(current.number())));
    }

    private KvWrite setAt(long revision) {
        return new KvWrite.SetAtRevision(LeadershipRecords.LOCKS.key(name), revision, holder, KvWrite.NEW_LEASE);
    }

    private long untilNanos(Duration atMost) {
        return context.nanos().getAsLong() + atMost.toNanos() / TENTHS * (TENTHS - 1);
    }

    private void bind(Outcome outcome, long untilNanos) {
        if (outcome instanceof Outcome.Done done) {
            lease = new Lease(done.lease(), done.number(), untilNanos);
        }
    }
}
