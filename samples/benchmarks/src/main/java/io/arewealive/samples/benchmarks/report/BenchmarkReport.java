package io.arewealive.samples.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints each measurement when it is complete, a table after each benchmark, and a summary with all failures at the end. */
public final class BenchmarkReport {

    private final List<BenchmarkResult> results = new ArrayList<>();
    private final List<BenchmarkResult> peerResults = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private int printedCount;

    /** Adds a measurement of AWA. */
    public void addResult(String name, String unit, String profile, List<Double> values) {
        add(results, "profile", new BenchmarkResult(name, unit, profile, values));
    }

    /** Adds a measurement of a peer. The tables show it beside the measurement of AWA with the same name. */
    public void addPeerResult(String name, String unit, String peer, List<Double> values) {
        add(peerResults, "peer", new BenchmarkResult(name, unit, peer, values));
    }

    private static void add(List<BenchmarkResult> list, String profileKey, BenchmarkResult result) {
        list.add(result);
        System.out.println(result.json(profileKey, BenchmarkEnvironment.current()));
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
        if (printedCount < results.size()) {
            System.out.println();
            printHeader();
            results.subList(printedCount, results.size()).forEach(this::printRows);
            System.out.println();
            printedCount = results.size();
        }
    }

    public void printSummary(BenchmarkEnvironment before, BenchmarkEnvironment after, boolean tls) {
        System.out.println();
        System.out.println("Started: " + before.summary() + ".  ");
        System.out.println("Finished: " + after.summary() + ".  ");
        System.out.println(
                tls ? "Connections between AWA nodes used TLS." : "Connections between AWA nodes did not use TLS.");
        System.out.println();
        printHeader();
        results.forEach(this::printRows);
        System.out.println();
        skipped.forEach(reason -> System.out.println("Skipped: " + reason + "."));
        failures.forEach(failure -> System.out.println("FAILED: " + failure));
    }

    private static void printHeader() {
        System.out.println(
                "| figure | profile | times | median | least | most | bar | met | unit | peer | its median | ratio |");
        System.out.println("|---|---|--:|--:|--:|--:|--:|---|---|---|--:|--:|");
    }

    private void printRows(BenchmarkResult result) {
        List<BenchmarkResult> comparable = peerResults.stream()
                .filter(peer -> peer.name().equals(result.name()))
                .toList();
        if (comparable.isEmpty()) {
            System.out.println(formatRow(result) + "  |  |  |");
        }
        for (BenchmarkResult peer : comparable) {
            System.out.println(formatRow(result)
                    + String.format(
                            Locale.ROOT,
                            " %s | %s | %.2f |",
                            peer.profile(),
                            BenchmarkResult.format(peer.median()),
                            result.median() / peer.median()));
        }
    }

    private static String formatRow(BenchmarkResult result) {
        Optional<PerformanceTarget> target = PerformanceTarget.find(result.name(), result.profile());
        return String.format(
                Locale.ROOT,
                "| %s | %s | %d | %s | %s | %s | %s | %s | %s |",
                result.name(),
                result.profile(),
                result.values().size(),
                BenchmarkResult.format(result.median()),
                BenchmarkResult.format(result.minimum()),
                BenchmarkResult.format(result.maximum()),
                target.map(each -> BenchmarkResult.format(each.limit())).orElse(""),
                target.map(each -> each.isMetBy(result) ? "yes" : "**no**").orElse(""),
                result.unit());
    }
}
