package io.arewealive.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes results as lines of JSON, and reads them from the output of a run. Names contain no characters that JSON would escape. */
public final class ResultLines {

    private static final Pattern LINE =
            Pattern.compile("\\{\"figure\":\"(.*?)\",\"(\\w+)\":\"(.*?)\",\"unit\":\"(.*?)\".*\"values\":\\[(.*?)]");

    private ResultLines() {}

    /**
     * Returns the line of a result.
     *
     * @param profileKey the JSON key of the profile: {@code profile}, {@code peer} or {@code baselineProfile}
     * @param furtherFields appended to those of the result
     */
    public static String format(BenchmarkResult result, String profileKey, String furtherFields) {
        return String.format(
                Locale.ROOT,
                "{\"figure\":\"%s\",\"%s\":\"%s\",\"unit\":\"%s\",\"times\":%d,\"median\":%.2f,\"min\":%.2f,\"max\":%.2f,%s,\"values\":[%s]}",
                result.name(),
                profileKey,
                result.profile(),
                result.unit(),
                result.values().size(),
                result.median(),
                result.minimum(),
                result.maximum(),
                furtherFields,
                result.values().stream()
                        .map(value -> String.format(Locale.ROOT, "%.4f", value))
                        .collect(Collectors.joining(",")));
    }

    /** Returns the results that were written with this key, and ignores all other lines. */
    public static List<BenchmarkResult> parse(List<String> lines, String profileKey) {
        return lines.stream()
                .map(LINE::matcher)
                .filter(line -> line.find() && line.group(2).equals(profileKey))
                .map(line -> new BenchmarkResult(
                        line.group(1),
                        line.group(4),
                        line.group(3),
                        Stream.of(line.group(5).split(",", -1))
                                .map(Double::valueOf)
                                .toList()))
                .toList();
    }
}
