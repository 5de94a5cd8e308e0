package io.arewealive.benchmarks.harness;

import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The CPU time that processes use from the creation of this object on. */
public final class CpuUsage {

    private static final double TICKS_PER_SECOND = 100;

    private final List<Long> pids;
    private final List<Double> initialSeconds;
    private final long beginNanos = System.nanoTime();

    public CpuUsage(List<Long> pids) {
        this.pids = List.copyOf(pids);
        this.initialSeconds =
                pids.stream().map(BenchmarkEnvironment::cpuSeconds).toList();
    }

    /** Returns the CPU seconds per minute of each process. */
    public List<Double> secondsPerMinute() {
        double minutes = (System.nanoTime() - beginNanos) / 60e9;
        return IntStream.range(0, pids.size())
                .mapToObj(i -> (BenchmarkEnvironment.cpuSeconds(pids.get(i)) - initialSeconds.get(i)) / minutes)
                .toList();
    }

    /** Returns the CPU time of JVMs since their start, except that of their JIT compilers, which does not grow with the amount of work. */
    public static double secondsWithoutCompilers(List<Long> pids) throws IOException {
        return pids.stream().mapToDouble(BenchmarkEnvironment::cpuSeconds).sum() - secondsOfCompilers(pids);
    }

    /** Returns the CPU time of a process and its children since their start, including that of children that have ended. */
    public static double secondsWithChildren(long pid) throws IOException {
        double running = ProcessHandle.of(pid)
                .orElseThrow()
                .children()
                .mapToDouble(child ->
                        child.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3)
                .sum();
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long endedTicks = Long.parseLong(fields[13]) + Long.parseLong(fields[14]); // cutime and cstime
        return BenchmarkEnvironment.cpuSeconds(pid) + running + endedTicks / TICKS_PER_SECOND;
    }

    static double secondsOfCompilers(List<Long> pids) throws IOException {
        double seconds = 0;
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
                seconds += threads.mapToDouble(CpuUsage::compilerSeconds).sum();
            }
        }
        return seconds;
    }

    private static double compilerSeconds(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" CompilerThre")
                    ? Long.parseLong(Files.readString(thread.resolve("schedstat"))
                                    .split(" ", 2)[0])
                            / 1e9
                    : 0;
        } catch (IOException e) {
            return 0; // the thread has just ended
        }
    }
}
