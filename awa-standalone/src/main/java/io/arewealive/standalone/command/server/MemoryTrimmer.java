package io.arewealive.standalone.command.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.arewealive.core.base.thread.Threads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Returns unused heap memory to the operating system, on thread {@code awa-memory-trimmer}.
 *
 * <p>The serial collector shrinks the heap only during a full collection, which may never happen on an idle server.
 * This class therefore requests full collections.
 *
 * <p>The launch script sets JVM options that make the heap grow in large steps. Without these options, startup or a
 * join that fetches many changes would cause one full collection after another. On its first run, this class changes
 * the options so that the heap keeps little free memory.
 *
 * <p>A full collection stops all threads. On an overloaded machine, the pause can last long enough for the node to lose
 * its leases. The collection is therefore postponed until the process gets enough CPU time. A process in a container
 * with a CPU limit may never get enough, so this class accepts a longer pause after five minutes.
 */
final class MemoryTrimmer implements AutoCloseable {

    private static final Duration INITIAL_DELAY = Duration.ofSeconds(20);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final int MIN_GROWTH_PERCENT = 25;

    /** The approximate CPU time of a full collection in an idle server. */
    private static final Duration TRIAL_CPU_TIME = Duration.ofMillis(50);

    private static final Duration MAX_PAUSE = Duration.ofMillis(150);

    /**
     * The longest collection pause that is accepted once a collection has been postponed {@link #PATIENT_ATTEMPTS}
     * times. It is well below the shortest default lease of two seconds. {@link #pauseLimit} lowers it if failure
     * detection is fast.
     */
    private static final Duration MAX_LATE_PAUSE = Duration.ofMillis(300);

    private static final int PATIENT_ATTEMPTS = 15;

    /** The result of one attempt. */
    enum Result {
        TRIMMED,
        NOT_NEEDED,
        POSTPONED
    }

    private final CountDownLatch stop = new CountDownLatch(1);
    private final Predicate<Duration> wouldPauseLongerThan;
    private final Supplier<Duration> suspectTimeout;
    private long lastHeapBytes;
    private int postponements;

    MemoryTrimmer(Supplier<Duration> suspectTimeout) {
        this(suspectTimeout, MemoryTrimmer::trialTakesLongerThan);
    }

    MemoryTrimmer(Supplier<Duration> suspectTimeout, Predicate<Duration> wouldPauseLongerThan) {
        this.suspectTimeout = suspectTimeout;
        this.wouldPauseLongerThan = wouldPauseLongerThan;
    }

    /**
     * Starts the thread, which runs soon after the start and then every ten minutes.
     *
     * @param suspectTimeout how long this server may be silent before other nodes suspect it
     */
    static MemoryTrimmer begin(Threads threads, Supplier<Duration> suspectTimeout) {
        var trimmer = new MemoryTrimmer(suspectTimeout);
        threads.restarting("awa-memory-trimmer", trimmer::run).start();
        return trimmer;
    }

    private void run() {
        try {
            if (stop.await(INITIAL_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            reduceFreeHeap();
            long minHeapBytes =
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getInit();
            Duration delay;
            do {
                delay = trim(minHeapBytes) == Result.POSTPONED ? RETRY_DELAY : INTERVAL;
            } while (!stop.await(delay.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void reduceFreeHeap() {
        var machine = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (machine != null) { // not available in every JVM
            replace(machine, "MinHeapFreeRatio", "40", "10");
            replace(machine, "MaxHeapFreeRatio", "60", "20");
        }
    }

    /**
     * Sets a JVM option to {@code later} if the option still has the launch script's value. A different value was set
     * by the operator, and is kept.
     */
    private static void replace(HotSpotDiagnosticMXBean machine, String option, String launcherValue, String later) {
        if (machine.getVMOption(option).getValue().equals(launcherValue)) {
            machine.setVMOption(option, later);
        }
    }

    /**
     * Runs a full collection if the heap exceeds its minimum size and has grown by more than
     * {@link #MIN_GROWTH_PERCENT} percent since it was last trimmed. The collection is postponed if the machine is
     * overloaded.
     */
    Result trim(long minHeapBytes) {
        long heapBytes = Runtime.getRuntime().totalMemory();
        if (heapBytes <= minHeapBytes || heapBytes * 100 <= lastHeapBytes * (100 + MIN_GROWTH_PERCENT)) {
            return Result.NOT_NEEDED;
        }
        if (wouldPauseLongerThan.test(pauseLimit())) {
            postponements++;
            return Result.POSTPONED;
        }
        postponements = 0;
        System.gc();
        lastHeapBytes = Runtime.getRuntime().totalMemory();
        return Result.TRIMMED;
    }

    /**
     * Returns the longest acceptable pause. After many postponements, the limit rises, but at most to half the suspect
     * timeout, so that the longer pause does not make this server look offline.
     */
    private Duration pauseLimit() {
        if (postponements < PATIENT_ATTEMPTS) {
            return MAX_PAUSE;
        }
        long unnoticedMillis = suspectTimeout.get().toMillis() / 2;
        return Duration.ofMillis(Math.max(MAX_PAUSE.toMillis(), Math.min(MAX_LATE_PAUSE.toMillis(), unnoticedMillis)));
    }

    /**
     * Returns true if a full collection would probably take longer than the limit. To find out, this method spins until
     * it has used {@link #TRIAL_CPU_TIME} of CPU time, and measures the elapsed time. Unlike a collection, this trial
     * does not stop other threads.
     *
     * <p>The load average is not used, because it lags by a minute and does not reflect the limits of a container.
     */
    private static boolean trialTakesLongerThan(Duration limit) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (!threads.isCurrentThreadCpuTimeSupported()) {
            return false;
        }
        long startNanos = System.nanoTime();
        long startCpuNanos = threads.getCurrentThreadCpuTime(); // negative if the measurement is disabled
        while (startCpuNanos >= 0 && threads.getCurrentThreadCpuTime() - startCpuNanos < TRIAL_CPU_TIME.toNanos()) {
            if (System.nanoTime() - startNanos > limit.toNanos()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() {
        stop.countDown();
    }
}
