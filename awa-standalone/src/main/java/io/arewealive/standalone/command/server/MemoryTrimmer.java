package io.arewealive.standalone.command.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.arewealive.core.base.thread.Threads;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Returns unused heap memory to the operating system, on thread {@code awa-memory-trimmer}.
 *
 * <p>The serial collector shrinks the heap only during a full collection, which may never happen on an idle server. Until the first run,
 * the heap grows in large steps, as configured by the launch script: otherwise a start, or a join that fetches many changes, would cause
 * one full collection after the other. From then on, little free memory is kept.
 */
final class MemoryTrimmer implements AutoCloseable {

    private static final Duration INITIAL_DELAY = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final int MIN_GROWTH_PERCENT = 25;

    private final CountDownLatch stop = new CountDownLatch(1);
    private long lastHeapBytes;

    private MemoryTrimmer() {}

    /** Starts the thread, which runs soon after the start and then every ten minutes. */
    static MemoryTrimmer begin(Threads threads) {
        var trimmer = new MemoryTrimmer();
        threads.restarting("awa-memory-trimmer", trimmer::run).start();
        return trimmer;
    }

    private void run() {
        try {
            if (stop.await(INITIAL_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            reduceFreeHeap();
            do {
                trim();
            } while (!stop.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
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

    /** Replaces the value that the launch script has set; a value set by the operator remains. */
    private static void replace(HotSpotDiagnosticMXBean machine, String option, String launcherValue, String later) {
        if (machine.getVMOption(option).getValue().equals(launcherValue)) {
            machine.setVMOption(option, later);
        }
    }

    private void trim() {
        Runtime memory = Runtime.getRuntime();
        if (memory.totalMemory() * 100 > lastHeapBytes * (100 + MIN_GROWTH_PERCENT)) {
            System.gc();
            lastHeapBytes = memory.totalMemory();
        }
    }

    @Override
    public void close() {
        stop.countDown();
    }
}
