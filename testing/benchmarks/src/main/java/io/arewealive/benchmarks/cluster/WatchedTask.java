package io.arewealive.benchmarks.cluster;

import io.arewealive.failover.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A leader task and an unrelated thread that both note the time again and again, beside threads that never wait. */
public final class WatchedTask {
    private static final int INTERVAL_MILLIS = 50;

    private final Queue<Long> taskNanos = new ConcurrentLinkedQueue<>();
    private final Queue<Long> unrelatedNanos = new ConcurrentLinkedQueue<>();
    private final AtomicInteger interruptions = new AtomicInteger();

    /**
     * What one instance has noted while its threads were busy. All processes of a machine share the monotonic clock.
     *
     * @param interruptions of the task, since the previous episode
     */
    public record Episode(long beginNanos, long endNanos, int interruptions, List<Long> task, List<Long> unrelated) {
        public static Episode parse(String text) {
            String[] fields = text.split(";", -1);
            return new Episode(
                    Long.parseLong(fields[0]),
                    Long.parseLong(fields[1]),
                    Integer.parseInt(fields[2]),
                    numbers(fields[3]),
                    numbers(fields[4]));
        }

        private static List<Long> numbers(String text) {
            return Stream.of(text.split(",", -1))
                    .filter(word -> !word.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        }

        /** Returns the longest part of this episode without any of these times. */
        public double longestPauseMillis(Stream<Long> nanos) {
            long[] times = LongStream.concat(LongStream.of(beginNanos, endNanos), nanos.mapToLong(each -> each))
                    .filter(each -> each >= beginNanos && each <= endNanos)
                    .sorted()
                    .toArray();
            long longest = 0;
            for (int i = 1; i < times.length; i++) {
                longest = Math.max(longest, times[i] - times[i - 1]);
            }
            return longest / 1e6;
        }
    }

    /** Starts the task and the unrelated thread. */
    public String start(Leadership leadership) {
        leadership.whileLeader(token -> {
            note(taskNanos);
            interruptions.incrementAndGet();
        });
        var unrelated = new Thread(() -> note(unrelatedNanos), "unrelated");
        unrelated.setDaemon(true);
        unrelated.start();
        return "";
    }

    private static void note(Queue<Long> times) {
        try {
            while (true) {
                times.add(System.nanoTime());
                Thread.sleep(INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps threads busy for some time, and returns the {@link Episode} as text. */
    public String spin(int count, Duration time) throws InterruptedException {
        long begin = System.nanoTime();
        long end = begin + time.toNanos();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            threads.add(new Thread(() -> spinUntil(end), "spin-" + i));
            threads.get(i).start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return begin + ";" + end + ";" + interruptions.getAndSet(0) + ";" + take(taskNanos) + ";"
                + take(unrelatedNanos);
    }

    private static void spinUntil(long nanos) {
        while (System.nanoTime() - nanos < 0) {
            // reading the clock is the load
        }
    }

    private static String take(Queue<Long> times) {
        return Stream.generate(times::poll)
                .limit(times.size())
                .map(String::valueOf)
                .collect(Collectors.joining(","));
    }
}
