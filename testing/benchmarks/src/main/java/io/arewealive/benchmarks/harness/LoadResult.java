package io.arewealive.benchmarks.harness;

import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * The result of a load test with concurrent clients, each of which starts an operation when its previous one has ended.
 *
 * @param throughput operations per second of all clients together
 * @param median the median latency in milliseconds
 * @param percentile99 the 99th percentile of the latency in milliseconds
 */
public record LoadResult(double throughput, double median, double percentile99) {

    /**
     * Runs a load test.
     *
     * @param count the number of operations of all clients together
     * @param operation receives the index of the operation and returns whether it succeeded
     * @throws IllegalStateException if an operation failed
     */
    public static LoadResult measure(int clients, int count, IntPredicate operation) throws InterruptedException {
        long[] nanos = new long[count];
        var next = new AtomicInteger();
        var failed = new AtomicInteger();
        var ended = new CountDownLatch(clients);
        long begin = System.nanoTime();
        for (int i = 0; i < clients; i++) {
            var client = new Thread(
                    () -> {
                        for (int n = next.getAndIncrement(); n < count; n = next.getAndIncrement()) {
                            long before = System.nanoTime();
                            if (!operation.test(n)) {
                                failed.incrementAndGet();
                            }
                            nanos[n] = System.nanoTime() - before;
                        }
                        ended.countDown();
                    },
                    "client-" + i);
            client.setDaemon(true);
            client.start();
        }
        ended.await();
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (failed.get() > 0) {
            throw new IllegalStateException(failed.get() + " of " + count + " operations failed");
        }
        Arrays.sort(nanos);
        return new LoadResult(count / seconds, nanos[count / 2] / 1e6, nanos[count - 1 - count / 100] / 1e6);
    }

    public String format() {
        return String.format(Locale.ROOT, "%.1f %.4f %.4f", throughput, median, percentile99);
    }

    /** Parses the output of {@link #format}. */
    public static LoadResult parse(String text) {
        String[] words = text.split(" ", -1);
        return new LoadResult(Double.parseDouble(words[0]), Double.parseDouble(words[1]), Double.parseDouble(words[2]));
    }
}
