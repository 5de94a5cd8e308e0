package io.arewealive.samples.benchmarks.report;

import java.util.List;
import java.util.Locale;

/**
 * The values of a repeated measurement.
 *
 * @param name the measured quantity
 * @param unit the unit of the values
 * @param profile the AWA profile, or the name of a peer
 * @param values one value per repetition, in ascending order
 */
public record BenchmarkResult(String name, String unit, String profile, List<Double> values) {

    public BenchmarkResult {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("no values for \"" + name + "\"");
        }
        values = values.stream().sorted().toList();
    }

    public double median() {
        return median(values);
    }

    public static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    double minimum() {
        return values.get(0);
    }

    double maximum() {
        return values.get(values.size() - 1);
    }

    /**
     * Returns the result as a line of JSON.
     *
     * @param profileKey the JSON key of the profile
     */
    String json(String profileKey, BenchmarkEnvironment environment) {
        return String.format(
                Locale.ROOT,
                "{\"figure\":\"%s\",\"%s\":\"%s\",\"unit\":\"%s\",\"times\":%d,\"median\":%.2f,\"min\":%.2f,\"max\":%.2f,%s}",
                name,
                profileKey,
                profile,
                unit,
                values.size(),
                median(),
                minimum(),
                maximum(),
                environment.json());
    }

    public static String format(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : value < 100 ? "%.1f" : "%.0f", value);
    }
}
