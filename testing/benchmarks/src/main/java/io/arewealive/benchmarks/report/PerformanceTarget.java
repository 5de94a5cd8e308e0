package io.arewealive.benchmarks.report;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiFunction;

/** What a measurement has to meet: a ratio to another result of the same run, or a count that does not depend on the machine. */
sealed interface PerformanceTarget {

    /** Returns the limit in the unit of the result; empty if this run lacks the result that it refers to. */
    Optional<Double> limit(BenchmarkResult result, RunResults run);

    boolean isMet(BenchmarkResult result, double limit);

    String description();

    /** No value may exceed this number. */
    record Count(double maximum) implements PerformanceTarget {
        @Override
        public Optional<Double> limit(BenchmarkResult result, RunResults run) {
            return Optional.of(maximum);
        }

        @Override
        public boolean isMet(BenchmarkResult result, double limit) {
            return result.maximum() <= limit;
        }

        @Override
        public String description() {
            return "at most " + BigDecimal.valueOf(maximum).stripTrailingZeros().toPlainString();
        }
    }

    /** The median must not be worse than a multiple of the median of a reference. */
    record Ratio(
            double factor,
            String referenceName,
            BiFunction<BenchmarkResult, RunResults, Optional<BenchmarkResult>> reference)
            implements PerformanceTarget {
        @Override
        public Optional<Double> limit(BenchmarkResult result, RunResults run) {
            return reference.apply(result, run).map(found -> factor * found.median());
        }

        @Override
        public boolean isMet(BenchmarkResult result, double limit) {
            return result.isRate() ? result.median() >= limit : result.median() <= limit;
        }

        @Override
        public String description() {
            return factor + " x " + referenceName;
        }
    }

    static PerformanceTarget bestPeer(double factor) {
        return new Ratio(
                factor,
                "the best peer",
                (result, run) -> RunResults.named(result.name(), run.peers)
                        .min(Comparator.comparingDouble(peer -> peer.isRate() ? -peer.median() : peer.median())));
    }

    static PerformanceTarget peer(double factor, String peer) {
        return new Ratio(factor, peer, (result, run) -> RunResults.find(result.name(), peer, run.peers));
    }

    /** Refers to another measurement of a peer. */
    static PerformanceTarget peer(double factor, String peer, String name) {
        return new Ratio(factor, peer + ": " + name, (result, run) -> RunResults.find(name, peer, run.peers));
    }

    /** Refers to another measurement, with the same profile if there is one. */
    static PerformanceTarget figure(double factor, String name) {
        return new Ratio(
                factor,
                name,
                (result, run) -> RunResults.find(name, result.profile(), run.awa)
                        .or(() -> RunResults.named(name, run.awa).findFirst()));
    }

    static PerformanceTarget baseline(double factor) {
        return new Ratio(
                factor,
                "the baseline",
                (result, run) -> RunResults.find(result.name(), result.profile(), run.baseline));
    }
}
