package io.arewealive.samples.benchmarks.report;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The saved output of one run, formatted for the manual. */
final class PublishedRun {

    private final String name;
    private final List<String> lines;

    PublishedRun(String name, List<String> lines) {
        this.name = name;
        this.lines = List.copyOf(lines);
    }

    /** Returns a table row with the medians of AWA, and of the peers that have a measurement with the same name. */
    String row(String label, String figure) {
        String awa = medians(figure, "profile");
        if (awa.isEmpty()) {
            throw new IllegalArgumentException("the run " + name + " has no measurement \"" + figure + "\"");
        }
        return "| " + label + " | " + awa + " | " + medians(figure, "peer") + " |";
    }

    /** Returns the sentence that says how and where the run was measured. */
    String source() {
        return "Measured on %s at commit %s, with %s cores (%s) and Java %s:\n`%s`"
                .formatted(
                        field("date").replaceFirst("T.*", ""),
                        field("commit"),
                        field("cores"),
                        field("processor"),
                        field("java").replaceFirst("[-+].*", ""),
                        field("command"));
    }

    private String medians(String figure, String profileKey) {
        return RunResults.named(figure, ResultLines.parse(lines, profileKey))
                .map(result -> (result.profile().equals("default") ? "" : result.profile() + ": ") + median(result))
                .collect(Collectors.joining("; "));
    }

    private static String median(BenchmarkResult result) {
        double value = result.median();
        return switch (result.unit()) {
            case "ms" -> value < 1_000 ? number(value) + " ms" : number(value / 1_000) + " s";
            case "us" -> number(value) + " µs";
            case "s", "MiB" -> number(value) + " " + result.unit();
            default -> number(value); // the label names the unit
        };
    }

    private static String number(double value) {
        String pattern = value < 1 ? "0.##" : value < 10 ? "0.#" : "#,##0";
        return new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
    }

    private String field(String key) {
        Pattern field = Pattern.compile("\"" + key + "\":(?:\"([^\"]*)\"|(\\d+))");
        return lines.stream()
                .map(field::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the run " + name + " does not record its " + key));
    }
}
