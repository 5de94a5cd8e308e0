package io.arewealive.benchmarks.report;

/** How a result compares with that of the baseline. */
enum Regression {
    /** The median is at most 10 % worse. */
    NONE("no"),
    /** The median is more than 10 % worse, but the ranges of the rounds overlap. */
    WITHIN_SPREAD("within the spread"),
    /** The value is more than 10 % worse, and its spread is unknown. */
    MEASURED_ONCE("**yes**, measured once"),
    /** The median is more than 10 % worse, and the best round is worse than each round of the baseline. */
    WORSE("**yes**");

    private static final double TOLERANCE = 0.1;

    private final String label;

    Regression(String label) {
        this.label = label;
    }

    static Regression of(BenchmarkResult result, BenchmarkResult baseline) {
        double loss = result.isRate() ? baseline.median() - result.median() : result.median() - baseline.median();
        if (loss <= TOLERANCE * Math.abs(baseline.median())) {
            return NONE;
        }
        if (result.minimum() <= baseline.maximum() && baseline.minimum() <= result.maximum()) {
            return WITHIN_SPREAD;
        }
        return result.values().size() == 1 ? MEASURED_ONCE : WORSE;
    }

    String label() {
        return label;
    }
}
