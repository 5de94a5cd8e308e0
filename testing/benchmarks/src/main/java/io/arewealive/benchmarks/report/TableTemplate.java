package io.arewealive.benchmarks.report;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Markdown table with placeholders for the results of one run. A subject is a profile of AWA or a peer.
 *
 * <ul>
 *   <li><code>{SUBJECT: MEASUREMENT}</code> is the median.
 *   <li><code>{max SUBJECT: MEASUREMENT}</code> is the maximum.
 *   <li><code>{SUBJECT / SUBJECT: MEASUREMENT}</code> is the ratio of two medians.
 * </ul>
 */
record TableTemplate(String text) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(max |)([^}]*?): ([^}]*)}");

    String fill(PublishedRun run) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found, run)));
    }

    private static String value(MatchResult placeholder, PublishedRun run) {
        String[] subjects = placeholder.group(2).split(" / ", 2);
        BenchmarkResult result = run.result(subjects[0], placeholder.group(3));
        if (subjects.length == 2) {
            BenchmarkResult reference = run.result(subjects[1], placeholder.group(3));
            return withUnit(result.median() / reference.median(), "ratio");
        }
        return withUnit(placeholder.group(1).isEmpty() ? result.median() : result.maximum(), result.unit());
    }

    private static String withUnit(double value, String unit) {
        return switch (unit) {
            case "us" -> value < 1_000 ? number(value) + " µs" : withUnit(value / 1_000, "ms");
            case "ms" -> value < 1_000 ? number(value) + " ms" : withUnit(value / 1_000, "s");
            case "ratio" -> format(value < 0.01 ? "0.000" : "0.00", value);
            case "s", "MiB" -> number(value) + " " + unit;
            default -> number(value); // the label of the row names the unit
        };
    }

    private static String number(double value) {
        return format(value < 1 ? "0.##" : value < 20 ? "0.#" : "#,##0", value);
    }

    private static String format(String pattern, double value) {
        return new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
    }
}
