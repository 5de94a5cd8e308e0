package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Counts problems by code. One scrape reads the gauges of all codes, which share one status. Thread-safe. */
final class ProblemCounts {
    private static final long MAX_AGE_NANOS = Duration.ofMillis(100).toNanos();

    private final Supplier<Awa> awa;
    private List<Problem> problems = List.of();
    private long readNanos = System.nanoTime() - MAX_AGE_NANOS;

    ProblemCounts(Supplier<Awa> awa) {
        this.awa = awa;
    }

    synchronized long of(ProblemCode code) {
        if (System.nanoTime() - readNanos >= MAX_AGE_NANOS) {
            problems = awa.get().status().problems();
            readNanos = System.nanoTime();
        }
        return problems.stream().filter(problem -> problem.code() == code).count();
    }
}
