package io.arewealive.standalone.e2e;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Checks what the instances of a service recorded in the file that they share, in the order of its lines.
 *
 * <p>A leader first checks that it is still the leader and then acts. It records the two moments between which it checked, by the one
 * monotonic clock of the machine. If this check is later than the first one of a leader with a higher token, there were two leaders at once. A
 * process that is suspended after its check acts late when it resumes. That is not a fault of the cluster: a resource that knows the newest
 * fencing token rejects such an act. These acts are counted.
 */
final class LeaderActions {

    private static final long MAX_GAP_MILLIS = 400;

    private final TreeMap<Long, LeaderPeriod> periods = new TreeMap<>();
    private final TreeMap<Long, String> runs = new TreeMap<>();
    private final TreeSet<Long> claimed = new TreeSet<>();
    private final Map<String, Span> lastQuorumSpan = new HashMap<>();
    private final List<Span> quorumSpans = new ArrayList<>();
    private final Map<String, Boolean> toleratesLoss = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<Long> counted = new ArrayList<>();
    private long count;
    private long late;

    /** All acts under one token: the process, the end of its earliest check, and the start of its latest one. */
    private static final class LeaderPeriod {
        private final String process;
        private long first = Long.MAX_VALUE;
        private long last = Long.MIN_VALUE;

        private LeaderPeriod(String process) {
            this.process = process;
        }
    }

    /** A period in which a process had a quorum, in milliseconds of the wall clock. */
    private static final class Span {
        private final long from;
        private long to;

        private Span(long from) {
            this.from = from;
            this.to = from;
        }
    }

    void add(String line) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
            case "lead" ->
                recordLeader(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]), Long.parseLong(words[4]));
            case "run" -> recordRun(words[1], Long.parseLong(words[2]));
            case "able" -> recordQuorum(words[1], Long.parseLong(words[2]));
            case "count" -> counted.add(Long.parseLong(words[2]));
            case "known" -> claimed.add(Long.parseLong(words[2]));
            case "well" -> toleratesLoss.put(words[1], words[2].equals("1"));
            default -> throw new AssertionError("unknown entry: " + line);
        }
    }

    private void recordLeader(String process, long token, long before, long after) {
        count++;
        if (!periods.isEmpty() && token < periods.lastKey()) {
            late++;
        }
        LeaderPeriod period = periods.computeIfAbsent(token, unused -> new LeaderPeriod(process));
        if (!period.process.equals(process)) {
            violations.add(process + " and " + period.process + " have the token " + token);
        }
        period.first = Math.min(period.first, after);
        period.last = Math.max(period.last, before);
    }

    private void recordRun(String process, long due) {
        String other = runs.putIfAbsent(due, process);
        if (other != null) {
            violations.add(process + " and " + other + " did what was due at " + due);
        }
    }

    private void recordQuorum(String process, long now) {
        Span span = lastQuorumSpan.get(process);
        if (span == null || now - span.to > MAX_GAP_MILLIS) {
            span = new Span(now);
            lastQuorumSpan.put(process, span);
            quorumSpans.add(span);
        }
        span.to = now;
    }

    /** Describes each violation in one sentence. */
    List<String> violations() {
        List<String> all = new ArrayList<>(violations);
        LeaderPeriod latest = null;
        for (Map.Entry<Long, LeaderPeriod> each : periods.entrySet()) {
            LeaderPeriod period = each.getValue();
            if (latest != null && latest.last > period.first) {
                all.add(latest.process + " led for " + (latest.last - period.first) / 1_000 + " us more after "
                        + period.process + " led with the higher token " + each.getKey());
            }
            latest = latest == null || period.last > latest.last ? period : latest;
        }
        return all;
    }

    /**
     * The due times between the first run and the last for which no run began, although one process had a quorum until the next due time.
     * They do not include runs that a process had claimed before it was killed: it is unknown how far such a run got, so no node repeats
     * it.
     */
    List<Long> missedRuns(Duration interval) {
        return skippedRuns(interval).stream()
                .filter(due ->
                        quorumSpans.stream().anyMatch(span -> span.from <= due && span.to >= due + interval.toMillis()))
                .toList();
    }

    /** Like {@link #missedRuns}, but whether or not a process had a quorum. After such a gap, one run makes up for all of them. */
    List<Long> skippedRuns(Duration interval) {
        if (runs.isEmpty()) {
            return List.of();
        }
        return LongStream.iterate(runs.firstKey(), due -> due < runs.lastKey(), due -> due + interval.toMillis())
                .filter(due -> !runs.containsKey(due) && !claimed.contains(due))
                .boxed()
                .toList();
    }

    /** The last time at which a process checked that it was the leader, in nanoseconds of the machine's monotonic clock. */
    long lastLeaderCheck() {
        return periods.values().stream().mapToLong(period -> period.last).max().orElse(Long.MIN_VALUE);
    }

    /** The process with the highest token so far. */
    String leader() {
        return Optional.ofNullable(periods.lastEntry()).orElseThrow().getValue().process;
    }

    /** Whether this process reports that the cluster tolerates the loss of any other one. */
    boolean toleratesLoss(String process) {
        return toleratesLoss.getOrDefault(process, false);
    }

    /** The number of tokens so far, one for each election. */
    int tokens() {
        return periods.size();
    }

    /** The acknowledged values of the shared counter. One that occurs twice was lost in between. */
    List<Long> counted() {
        return counted;
    }

    /** The longest time between two leaders. */
    Duration longestVacancy() {
        List<LeaderPeriod> all = List.copyOf(periods.values());
        return Duration.ofNanos(IntStream.range(1, all.size())
                .mapToLong(i -> all.get(i).first - all.get(i - 1).last)
                .max()
                .orElse(0));
    }

    int runs() {
        return runs.size();
    }

    @Override
    public String toString() {
        return count + " acts under " + periods.size() + " tokens, " + late + " late ones that a resource rejects; "
                + runs.size() + " runs";
    }
}
