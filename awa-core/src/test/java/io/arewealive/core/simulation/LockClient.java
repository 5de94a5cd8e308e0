package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;

import io.arewealive.core.failover.lock.SimLocks;
import io.arewealive.failover.ClusterLock;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/** A thread of an application that takes one lock again and again, in each way that the API offers. */
final class LockClient implements Runnable {
    private final World world;
    private final SplittableRandom random;
    private final SimProcess process;
    private final SimLocks locks;

    LockClient(World world, SimProcess process, SimLocks locks) {
        this.world = world;
        this.random = world.random;
        this.process = process;
        this.locks = locks;
    }

    @Override
    public void run() {
        while (!process.work.isClosed) {
            try {
                takeOnce();
            } catch (InterruptedException e) {
                process.work.interrupted("task under a lock");
            } catch (Exception e) {
                throw new AssertionError(e);
            }
            pass(2 * SECOND);
        }
    }

    private void takeOnce() throws Exception {
        long begin = world.cluster.nanos();
        switch (random.nextInt(4)) {
            case 0 -> locks.attempt(anyTime()).acquired().ifPresent(this::hold);
            case 1 ->
                locks.await(anyTime(), anyTime()).acquired().ifPresent(lock -> {
                    world.trace.reached("lock acquired from the queue", world.cluster.nanos() - begin > SECOND / 2);
                    hold(lock);
                });
            default -> locks.run(anyTime(), this::task);
        }
    }

    private void hold(ClusterLock lock) {
        world.work.begins(process, SimLocks.NAME, lock.token(), lock::isHeld);
        pass(2 * SECOND);
        while (!world.haveFaultsEnded() && random.nextBoolean()) {
            world.trace.reached("lock extended", lock.extend(anyTime()));
            pass(2 * SECOND);
        }
        lock.closeAfter(Duration.ofSeconds(random.nextInt(2)));
    }

    private void task(long token) {
        var isRunning = new AtomicBoolean(true);
        world.work.begins(process, SimLocks.NAME, token, () -> isRunning.get() && !process.wasJustPaused());
        if (pass((world.haveFaultsEnded() ? 3 : 9) * SECOND)) {
            pass(80 * MILLI);
        }
        isRunning.set(false);
    }

    private boolean pass(long maxNanos) {
        return SimThread.current().pass(random.nextLong(maxNanos));
    }

    private Duration anyTime() {
        return Duration.ofMillis(random.nextInt(1_000, 3_000));
    }
}
