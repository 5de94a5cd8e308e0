package io.arewealive.benchmarks.report;

import java.util.ArrayList;
import java.util.List;

/** Prints each measurement when it is complete, a table after each benchmark, and a summary with all failures at the end. */
public final class BenchmarkReport {

    private final RunResults results = new RunResults();
    private final ResultTables tables = new ResultTables(results);
    private final List<String> failures = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private int printedCount;

    /** Adds a measurement of AWA. */
    public void addResult(String name, String unit, String profile, List<Double> values) {
        add(results.awa, "profile", new BenchmarkResult(name, unit, profile, values));
    }

    /** Adds a measurement of a peer. The tables show it beside the measurement of AWA with the same name. */
    public void addPeerResult(String name, String unit, String peer, List<Double> values) {
        add(results.peers, "peer", new BenchmarkResult(name, unit, peer, values));
    }

    /** Adds a measurement of an earlier commit. */
    public void addBaselineResult(String commit, BenchmarkResult result) {
        results.baseline.add(result);
        System.out.println(ResultLines.format(
                result,
                "baselineProfile",
                "\"baseline\":\"" + commit + "\","
                        + BenchmarkEnvironment.current().json()));
    }

    private static void add(List<BenchmarkResult> list, String profileKey, BenchmarkResult result) {
        list.add(result);
        System.out.println(ResultLines.format(
                result, profileKey, BenchmarkEnvironment.current().json()));
    }

    /** Adds a failed measurement. It makes the exit code 1. */
    public void addFailure(String subject, Exception cause) {
        failures.add(subject + " was not measured: " + cause.getMessage());
        System.err.println("run: " + subject + " was not measured");
        cause.printStackTrace();
    }

    /** Adds a measurement that this machine does not allow. It does not count as a failure. */
    public void addSkipped(String text) {
        skipped.add(text);
        System.err.println("run: " + text);
    }

    public boolean isComplete() {
        return failures.isEmpty();
    }

    /** Prints a table of the measurements since the last call. */
    public void printNewResults() {
        System.out.println(tables.format(results.awa.subList(printedCount, results.awa.size())));
        printedCount = results.awa.size();
    }

    public void printSummary(BenchmarkEnvironment before, BenchmarkEnvironment after, boolean tls) {
        System.out.println();
        System.out.println("Started: " + before.summary() + ".  ");
        System.out.println("Finished: " + after.summary() + ".  ");
        System.out.println(
                tls ? "Connections between AWA nodes used TLS." : "Connections between AWA nodes did not use TLS.");
        System.out.println(tables.format(results.awa));
        skipped.forEach(reason -> System.out.println("Skipped: " + reason + "."));
        failures.forEach(failure -> System.out.println("FAILED: " + failure));
    }
}
