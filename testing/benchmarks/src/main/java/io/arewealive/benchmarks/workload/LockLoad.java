package io.arewealive.benchmarks.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Threads that each acquire and release a lock, repeatedly and without a pause. Each has a name of its own. */
public final class LockLoad {

    /** The time after which a lock expires, in the products that need one. */
    public static final Duration EXPIRY = Duration.ofSeconds(30);

    private LockLoad() {}

    /** The locks of a product. */
    public interface Locks {
        /** Acquires a lock and releases it. Throws an exception if it was not acquired. */
        void acquireAndRelease(String name) throws Exception;
    }

    /** Executes the command {@code lock THREADS DURATION}, and returns the acquisitions per second of all threads together. */
    public static String execute(String[] words, Locks locks) throws InterruptedException, ExecutionException {
        int threads = Integer.parseInt(words[1]);
        Duration duration = Duration.parse(words[2]);
        long begin = System.nanoTime();
        List<Callable<Long>> clients = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            String name = "lock-" + ProcessHandle.current().pid() + "-" + i;
            clients.add(() -> repeat(locks, name, begin + duration.toNanos()));
        }
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            long count = 0;
            for (Future<Long> client :
                    executor.invokeAll(clients, duration.plus(EXPIRY).toMillis(), TimeUnit.MILLISECONDS)) {
                count += client.get();
            }
            return Double.toString(count * 1e9 / (System.nanoTime() - begin));
        } finally {
            executor.shutdownNow();
        }
    }

    private static long repeat(Locks locks, String name, long endNanos) throws Exception {
        long count = 0;
        while (System.nanoTime() - endNanos < 0) {
            locks.acquireAndRelease(name);
            count++;
        }
        return count;
    }
}
