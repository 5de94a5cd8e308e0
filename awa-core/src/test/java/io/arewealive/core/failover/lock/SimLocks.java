package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.core.simulation.SimThread;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.LockAttempt;
import io.arewealive.kv.KvChange;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The real locks of a node, for callers on a {@link SimThread}. */
public final class SimLocks {
    public static final String NAME = "lock";

    private final NodeLocks locks;
    private boolean isClosed;

    private static final class VirtualWaits extends CallerWaits {
        @Override
        Outcome outcomeOf(Consumer<Consumer<Outcome>> write) {
            var reply = new CompletableFuture<Outcome>();
            write.accept(reply::complete);
            assertTrue(completes(reply, Duration.ofMinutes(1).toNanos()), "a write without an outcome");
            return reply.join();
        }

        @Override
        boolean completes(CompletableFuture<?> future, long nanos) {
            return SimThread.current().await(future, nanos);
        }

        /** Oversleeps, because each switch of threads costs real time. */
        @Override
        void sleep(long nanos) {
            SimThread.current().pass(5 * nanos);
        }
    }

    public SimLocks(ControllerContext context, Runnable wake) {
        locks = new NodeLocks(context, new VirtualWaits(), StartupWait.none(), (name, confirmedNanos) -> {}, wake);
    }

    /** Returns the fencing token of the work that a record with a lease permits. */
    public static long tokenOf(KvChange change) {
        return change.value()
                .filter(any -> change.key().equals(LockRecords.LOCKS.key(NAME)))
                .flatMap(value -> LockRecords.LOCKS.find(NAME, value))
                .map(holder -> holder.token().orElse(change.lease()))
                .orElse(change.lease());
    }

    public LockAttempt attempt(Duration atMost) {
        return locks.request(NAME, atMost).attempt();
    }

    public LockAttempt await(Duration atMost, Duration timeout) throws InterruptedException {
        try {
            return locks.request(NAME, atMost).await(timeout, () -> {
                if (isClosed) {
                    throw new CancellationException();
                }
            });
        } catch (CancellationException e) {
            return new LockAttempt.Unavailable("the node is closed");
        }
    }

    public LockAttempt run(Duration atMost, LeaderTask task) throws Exception {
        return locks.request(NAME, atMost).run(task, locks::keepRenewing);
    }

    public long tick() {
        return locks.tick();
    }

    public void close() {
        isClosed = true;
        locks.beginClose();
    }

    public boolean isDone() {
        return locks.isDone();
    }

    public boolean hasWaiters() {
        return locks.hasWaiters();
    }
}
