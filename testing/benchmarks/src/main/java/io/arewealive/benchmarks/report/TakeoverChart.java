package io.arewealive.benchmarks.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Draws the median takeover times of a run as bars with one scale. The SVG image has its own background, so it is readable on any page. */
@SuppressWarnings("InlineFormatString") // the templates are easier to read in one place
public final class TakeoverChart {

    private record Fault(String figure, String title) {}

    private static final List<Fault> FAULTS = List.of(
            new Fault(MeasurementNames.SERVICE_CRASH_FAILOVER, "The process is killed (kill -9)"),
            new Fault(MeasurementNames.CONTAINER_CRASH_FAILOVER, "All processes of its container are killed"),
            new Fault(MeasurementNames.SERVICE_HANG_FAILOVER, "The process hangs (SIGSTOP)"));

    private static final int ROW_HEIGHT = 22;
    private static final int MAX_BAR_WIDTH = 470;

    /** Longer bars are cut off, because they would make all others unreadable. */
    private static final int MAX_MILLIS = 6_000;

    private static final String IMAGE = """
            <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%1$d" viewBox="0 0 720 %1$d" role="img" font-family="sans-serif" font-size="13">
            <title>Takeover times of AWA and its peers</title>
            <style>
            .page { fill: #fff } text { fill: #1f2328 } .peer rect { fill: #8c959f } .awa rect { fill: #0969da } .awa, .heading { font-weight: bold }
            @media (prefers-color-scheme: dark) { .page { fill: #0d1117 } text { fill: #e6edf3 } .peer rect { fill: #6e7681 } .awa rect { fill: #58a6ff } }
            </style>
            <rect class="page" width="720" height="%1$d" rx="6"/>
            <text x="16" y="28" font-size="16">Time until another instance runs the task (median; shorter is better)</text>
            %2$s</svg>
            """;
    private static final String HEADING = """
            <text class="heading" x="16" y="%d">%s</text>
            """;
    private static final String BAR = """
            <g class="%s" transform="translate(160 %d)"><text x="-8" text-anchor="end">%s</text>\
            <rect y="-12" width="%4$.1f" height="15"/><text x="%4$.1f" dx="6">%6$s%5$,.0f ms</text></g>
            """;

    private TakeoverChart() {}

    /** Reads the output of a run from stdin, and writes the image to stdout. */
    public static void main(String... args) throws IOException {
        try {
            System.out.print(draw(new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()));
        } catch (IllegalArgumentException e) {
            System.err.println("run: " + e.getMessage());
            System.exit(64);
        }
    }

    static String draw(List<String> lines) {
        List<BenchmarkResult> awa = ResultLines.parse(lines, "profile");
        List<BenchmarkResult> all = Stream.concat(awa.stream(), ResultLines.parse(lines, "peer").stream())
                .filter(result ->
                        FAULTS.stream().anyMatch(fault -> fault.figure().equals(result.name())))
                .sorted(Comparator.comparingDouble(result -> result.median()))
                .toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException(
                    "the input has no takeover times; pass the output of a run with --only=lead,stall");
        }
        double scale =
                MAX_BAR_WIDTH / Math.min(MAX_MILLIS, all.get(all.size() - 1).median());
        var body = new StringBuilder();
        int y = ROW_HEIGHT;
        for (Fault fault : FAULTS) {
            List<BenchmarkResult> results =
                    RunResults.named(fault.figure(), all).toList();
            if (!results.isEmpty()) {
                y += 2 * ROW_HEIGHT;
                body.append(String.format(Locale.ROOT, HEADING, y, fault.title()));
            }
            for (BenchmarkResult result : results) {
                y += ROW_HEIGHT;
                body.append(bar(result, awa.contains(result), y, scale));
            }
        }
        return String.format(Locale.ROOT, IMAGE, y + ROW_HEIGHT, body);
    }

    private static String bar(BenchmarkResult result, boolean isAwa, int y, double scale) {
        String label = result.profile();
        if (isAwa) {
            label = label.equals("default") ? "AWA" : "AWA, profile " + label;
        }
        return String.format(
                Locale.ROOT,
                BAR,
                isAwa ? "awa" : "peer",
                y,
                label,
                Math.min(MAX_MILLIS, result.median()) * scale,
                result.median(),
                result.median() > MAX_MILLIS ? "&#8230; " : "");
    }
}
