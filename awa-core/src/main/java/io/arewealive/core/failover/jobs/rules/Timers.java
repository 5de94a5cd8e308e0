package io.arewealive.core.failover.jobs.rules;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A set of timers, with at most one timer for each job.
 *
 * @param <T> the type of the time values, which all come from one clock
 */
final class Timers<T extends Comparable<T>> {

    private final Map<String, T> byJob = new HashMap<>();
    private final TreeMap<T, Set<String>> byTime = new TreeMap<>();

    /** Sets a job's timer, unless the timer is already set to an earlier time. */
    void set(String job, T time) {
        T before = byJob.get(job);
        if (before == null || time.compareTo(before) < 0) {
            cancel(job);
            byJob.put(job, time);
            byTime.computeIfAbsent(time, unused -> new LinkedHashSet<>()).add(job);
        }
    }

    void cancel(String job) {
        T time = byJob.remove(job);
        if (time != null) {
            byTime.computeIfPresent(time, (same, jobs) -> jobs.remove(job) && jobs.isEmpty() ? null : jobs);
        }
    }

    Optional<T> first() {
        return byTime.isEmpty() ? Optional.empty() : Optional.of(byTime.firstKey());
    }

    Optional<T> timeOf(String job) {
        return Optional.ofNullable(byJob.get(job));
    }

    String firstJob() {
        return byTime.firstEntry().getValue().iterator().next();
    }

    /** Removes and returns the job with the earliest time. */
    String takeFirst() {
        String job = firstJob();
        cancel(job);
        return job;
    }

    boolean isEmpty() {
        return byJob.isEmpty();
    }

    /** Adds the jobs whose timers have expired to the given set. */
    void addDue(T now, Set<String> jobs) {
        byTime.headMap(now, true).values().forEach(jobs::addAll);
    }
}
