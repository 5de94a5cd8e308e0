package io.arewealive.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats results as Markdown tables: beside the peers, beside their targets, and beside the baseline. */
final class ResultTables {

    private static final String PEERS = """
            | figure | profile | times | median | least | most | unit | peer | its median | ratio |
            |---|---|--:|--:|--:|--:|---|---|--:|--:|
            """;
    private static final String TARGETS = """
            | figure | profile | median (range) | unit | target | bar | met |
            |---|---|--:|---|---|--:|---|
            """;
    private static final String BASELINE = """
            | figure | profile | median (range) | unit | baseline | ratio | more than 10 % worse |
            |---|---|--:|---|--:|--:|---|
            """;

    private final RunResults run;

    ResultTables(RunResults run) {
        this.run = run;
    }

    String format(List<BenchmarkResult> results) {
        return table(PEERS, results.stream().flatMap(this::peerRows))
                + table(TARGETS, results.stream().flatMap(this::targetRows))
                + table(BASELINE, results.stream().flatMap(this::baselineRows));
    }

    private static String table(String header, Stream<String> rows) {
        String body = rows.map(row -> "| " + row + " |\n").collect(Collectors.joining());
        return body.isEmpty() ? "" : "\n" + header + body;
    }

    private Stream<String> peerRows(BenchmarkResult result) {
        String own = cells(
                result.name(),
                result.profile(),
                Integer.toString(result.values().size()),
                number(result.median()),
                number(result.minimum()),
                number(result.maximum()),
                result.unit());
        List<String> rows = RunResults.named(result.name(), run.peers)
                .map(peer -> cells(own, peer.profile(), number(peer.median()), ratio(result, peer)))
                .toList();
        return rows.isEmpty() ? Stream.of(cells(own, "", "", "")) : rows.stream();
    }

    private Stream<String> targetRows(BenchmarkResult result) {
        return PerformanceTargets.of(result.name(), result.profile()).stream().map(target -> {
            String verdict = target.limit(result, run)
                    .map(limit -> cells(number(limit), target.isMet(result, limit) ? "yes" : "**no**"))
                    .orElse(cells("", "not measured"));
            return cells(summary(result), target.description(), verdict);
        });
    }

    private Stream<String> baselineRows(BenchmarkResult result) {
        return RunResults.find(result.name(), result.profile(), run.baseline).stream()
                .map(baseline -> cells(
                        summary(result),
                        withRange(baseline),
                        ratio(result, baseline),
                        Regression.of(result, baseline).label()));
    }

    private static String summary(BenchmarkResult result) {
        return cells(result.name(), result.profile(), withRange(result), result.unit());
    }

    private static String withRange(BenchmarkResult result) {
        return number(result.median()) + " (" + number(result.minimum()) + " to " + number(result.maximum()) + ")";
    }

    private static String ratio(BenchmarkResult result, BenchmarkResult reference) {
        return reference.median() > 0 ? number(result.median() / reference.median()) : "";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%.0f", value);
    }

    private static String cells(String... texts) {
        return String.join(" | ", texts);
    }
}
