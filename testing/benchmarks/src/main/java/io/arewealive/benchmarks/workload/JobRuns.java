package io.arewealive.benchmarks.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the runs of the jobs of one process. Thread-safe. */
public final class JobRuns {

    /** How many jobs an instance of AWA or db-scheduler runs at a time. */
    public static final int THREADS = 20;

    /** A run of the job with this number. */
    public record Run(int job, double latenessMillis) {}

    private final Map<Instant, Queue<Run>> runs = new ConcurrentHashMap<>();

    /** Returns the first multiple of the period since 1970 after this time. */
    public static Instant nextDue(Instant after, Duration period) {
        return Instant.ofEpochMilli((after.toEpochMilli() / period.toMillis() + 1) * period.toMillis());
    }

    /** Records that a run begins now. This is all that a job does. */
    public void add(int job, Instant due) {
        var run = new Run(job, Duration.between(due, Instant.now()).toNanos() / 1e6);
        runs.computeIfAbsent(due, first -> new ConcurrentLinkedQueue<>()).add(run);
    }

    /** Returns the runs of a due time as one line. */
    public String format(Instant due) {
        return Stream.ofNullable(runs.get(due))
                .flatMap(Queue::stream)
                .map(run -> run.job() + ":" + run.latenessMillis())
                .collect(Collectors.joining(" "));
    }

    /** Parses the result of {@link #format}. */
    public static List<Run> parse(String line) {
        return Stream.of(line.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.split(":", 2))
                .map(pair -> new Run(Integer.parseInt(pair[0]), Double.parseDouble(pair[1])))
                .toList();
    }
}
