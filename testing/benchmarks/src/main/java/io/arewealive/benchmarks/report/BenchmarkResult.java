package io.arewealive.benchmarks.report;

import java.util.List;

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

    /** Returns whether the values are operations per second, of which more are better. Of everything else, less is better. */
    boolean isRate() {
        return unit.equals("a second") || unit.equals("1/s");
    }
}
