package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The CPU time that the application threads of JVMs use from the creation of this object on. */
public final class ThreadCpuUsage {

    /** The beginnings of the names of HotSpot's own threads. Linux shortens a name to 15 characters. */
    private static final Pattern JVM_THREAD = Pattern.compile("C[12] Compiler|GC Thread|G1 |VM |Sweeper|Service Thread"
            + "|Monitor Deflati|Notification Th|Signal Dispatch|Reference Handl|Finalizer|Common-Cleaner");

    private final List<Long> pids;
    private final Map<Path, Long> nanosByThread = new HashMap<>();
    private final long beginNanos = System.nanoTime();
    private final long initialCpuNanos;

    public ThreadCpuUsage(List<Long> pids) throws IOException {
        this.pids = List.copyOf(pids);
        sample();
        this.initialCpuNanos = cpuNanos();
    }

    /** Reads the CPU time of each thread. A thread that exits counts with its last sample, so call this often. */
    public void sample() throws IOException {
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                threads.forEach(this::sampleThread);
            }
        }
    }

    private void sampleThread(Path thread) {
        try {
            if (!JVM_THREAD.matcher(Files.readString(thread.resolve("comm"))).lookingAt()) {
                String statistics = Files.readString(thread.resolve("schedstat"));
                nanosByThread.put(thread, Long.parseLong(statistics.split(" ", 2)[0]));
            }
        } catch (IOException ignored) {
            // The thread has just exited, and keeps its last sample.
        }
    }

    /** Returns the CPU milliseconds per minute, as the mean of the processes. */
    public double millisPerMinute() throws IOException {
        sample();
        double minutes = (System.nanoTime() - beginNanos) / 60e9;
        return Wait.millis(initialCpuNanos, cpuNanos()) / minutes / pids.size();
    }

    private long cpuNanos() {
        return nanosByThread.values().stream().mapToLong(Long::longValue).sum();
    }
}
