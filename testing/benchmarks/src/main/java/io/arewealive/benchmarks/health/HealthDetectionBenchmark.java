package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the time until the failure of a Spring Boot instance is visible elsewhere, and the memory of all processes:
 * with AWA, and with a default and a tuned Spring Boot Admin server. The three groups mostly wait, so they run at the
 * same time. Only crashes are measured one group after another, because a restart keeps the machine busy.
 */
public final class HealthDetectionBenchmark {

    private static final String PROFILE = "default";

    private final BenchmarkContext context;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final MonitoredGroup awa;
    private final MonitoredGroup admin;
    private final MonitoredGroup tunedAdmin;

    public HealthDetectionBenchmark(BenchmarkContext context) throws IOException {
        this.context = context;
        var groups = new MonitoredGroups(context);
        this.awa = groups.withAwa();
        this.admin = groups.withDefaultAdminServer();
        this.tunedAdmin = groups.withTunedAdminServer();
    }

    public void measure() throws IOException, InterruptedException, ExecutionException {
        try {
            admin.restore();
            tunedAdmin.restore();
            awa.restore();
            measureChecks();
            measureMemory();
            measureHangs();
            measureCrashes();
        } finally {
            threads.shutdownNow();
            List.of(awa, admin, tunedAdmin).forEach(MonitoredGroup::close);
        }
    }

    private void measureChecks() throws InterruptedException, ExecutionException {
        Future<List<Double>> ofAdmin = start(admin, Fault.FAILED_CHECK, 0.2);
        Future<List<Double>> ofTuned = start(tunedAdmin, Fault.FAILED_CHECK, 0.7);
        List<Double> imported = start(awa, Fault.FAILED_CHECK, 0.3).get();
        List<Double> pushed = start(awa, Fault.PUSHED_RESULT, 2).get();
        report(MeasurementNames.HEALTH_FAILED_CHECK, "ms", imported, ofAdmin.get(), ofTuned.get());
        // Spring Boot Admin accepts no pushed results, so an application would use a health indicator instead.
        report(MeasurementNames.HEALTH_PUSHED_RESULT, "ms", pushed, ofAdmin.get(), ofTuned.get());
    }

    private void measureMemory() throws IOException {
        report(
                MeasurementNames.HEALTH_MEMORY,
                "MiB",
                List.of(awa.residentMebibytes()),
                List.of(admin.residentMebibytes()),
                List.of(tunedAdmin.residentMebibytes()));
    }

    private void measureHangs() throws InterruptedException, ExecutionException {
        Future<List<Double>> ofAdmin = start(admin, Fault.HANG, 0.1);
        Future<List<Double>> ofTuned = start(tunedAdmin, Fault.HANG, 0.5);
        List<Double> ofAwa = start(awa, Fault.HANG, 0.5).get();
        report(MeasurementNames.HEALTH_HANG, "ms", ofAwa, ofAdmin.get(), ofTuned.get());
    }

    private void measureCrashes() throws InterruptedException, ExecutionException {
        List<Double> ofAdmin = start(admin, Fault.CRASH, 0.1).get();
        List<Double> ofTuned = start(tunedAdmin, Fault.CRASH, 0.2).get();
        List<Double> ofAwa = start(awa, Fault.CRASH, 0.5).get();
        report(MeasurementNames.HEALTH_CRASH, "ms", ofAwa, ofAdmin, ofTuned);
    }

    /** Starts a multiple of the configured number of rounds. Slow rounds have a small factor. */
    private Future<List<Double>> start(MonitoredGroup group, Fault fault, double factor) {
        int rounds = Math.max(1, (int) Math.round(factor * context.rounds()));
        return threads.submit(new FaultRounds(group, fault, rounds, threads));
    }

    private void report(String name, String unit, List<Double> ofAwa, List<Double> ofAdmin, List<Double> ofTuned) {
        context.report().addResult(name, unit, PROFILE, ofAwa);
        context.report().addPeerResult(name, unit, "Spring Boot Admin", ofAdmin);
        context.report().addPeerResult(name, unit, MeasurementNames.ADMIN_TUNED, ofTuned);
    }
}
