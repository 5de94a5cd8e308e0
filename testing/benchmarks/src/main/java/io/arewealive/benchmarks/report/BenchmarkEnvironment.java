package io.arewealive.benchmarks.report;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * The environment of a measurement. Results are comparable only in the same environment.
 *
 * @param date when the environment was recorded
 * @param cores the number of available processors
 * @param load the load average of the last minute
 * @param java the Java version
 * @param system the name and version of the operating system
 */
public record BenchmarkEnvironment(Instant date, int cores, double load, String java, String system) {

    public static BenchmarkEnvironment current() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return new BenchmarkEnvironment(
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                system.getAvailableProcessors(),
                system.getSystemLoadAverage(),
                Runtime.version().toString(),
                system.getName() + " " + system.getVersion());
    }

    String json() {
        return String.format(
                Locale.ROOT,
                "\"date\":\"%s\",\"cores\":%d,\"load\":%.2f,\"java\":\"%s\",\"system\":\"%s\"",
                date,
                cores,
                load,
                java,
                system);
    }

    public String summary() {
        return String.format(
                Locale.ROOT, "%s, %d cores, load average %.1f, Java %s, %s", date, cores, load, java, system);
    }

    /** Returns the resident memory of a process. */
    public static double residentMebibytes(long pid) throws IOException {
        return statusField(pid, "VmRSS") / 1024;
    }

    /** Returns the number of threads of a process, including the JVM's own. */
    public static double threadCount(long pid) throws IOException {
        return statusField(pid, "Threads");
    }

    private static double statusField(long pid, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the CPU time that a running process has used so far. */
    public static double cpuSeconds(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .map(used -> used.toMillis() / 1e3)
                .orElseThrow();
    }
}
