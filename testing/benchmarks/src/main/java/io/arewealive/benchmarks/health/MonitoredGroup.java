package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Instances of an application, and the processes that observe their health.
 *
 * @param instances the instances
 * @param server the Spring Boot Admin server; empty if the instances observe each other with AWA
 * @param pollingPeriod the time between two calls of a health indicator
 */
record MonitoredGroup(List<SpringProcess> instances, Optional<SpringProcess> server, Duration pollingPeriod)
        implements AutoCloseable {

    /** Starts the processes that are not running, and waits until all observers show all instances as up. */
    void restore() throws IOException, InterruptedException {
        start(server.stream().toList());
        boolean hasStarted = start(instances);
        Wait.until("all instances are shown as up", Duration.ofMillis(50), this::isUp);
        if (hasStarted) {
            CpuMonitor.awaitIdle();
        }
    }

    private static boolean start(List<SpringProcess> processes) throws IOException, InterruptedException {
        List<SpringProcess> stopped =
                processes.stream().filter(process -> !process.isRunning()).toList();
        for (SpringProcess process : stopped) {
            process.start();
        }
        for (SpringProcess process : stopped) {
            process.awaitReady();
        }
        return !stopped.isEmpty();
    }

    private boolean isUp() {
        return instances.stream()
                .allMatch(instance -> observersOf(instance).stream().allMatch(observer -> observer.showsUp(instance)));
    }

    List<SpringProcess> observersOf(SpringProcess instance) {
        return server.isPresent()
                ? List.of(server.get())
                : instances.stream().filter(other -> !other.equals(instance)).toList();
    }

    double residentMebibytes() throws IOException {
        double total = 0;
        for (SpringProcess each : processes()) {
            total += BenchmarkEnvironment.residentMebibytes(each.process().pid());
        }
        return total;
    }

    private List<SpringProcess> processes() {
        return Stream.concat(server.stream(), instances.stream()).toList();
    }

    @Override
    public void close() {
        processes().forEach(SpringProcess::stop);
    }
}
