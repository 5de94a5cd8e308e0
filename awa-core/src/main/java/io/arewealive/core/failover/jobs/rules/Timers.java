package io.arewealive.core.failover.jobs.rules;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * At most one time for each job.
 *
 * @param <T> the times of one clock
 */
final class Timers<T extends Comparable<T>> {

    private final Map<String, T> byJob = new HashMap<>();
    private final TreeMap<T, Set<String>> byTime = new TreeMap<>();

    /** Sets the time of a job, unless it has an earlier one. */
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

    /** Removes the job with the earliest time. */
    String takeFirst() {
        String job = firstJob();
        cancel(job);
        return job;
    }

    boolean isEmpty() {
        return byJob.isEmpty();
    }

    /** Adds the jobs whose time has come to a set. */
    void addDue(T now, Set<String> jobs) {
        byTime.headMap(now, true).values().forEach(jobs::addAll);
    }
}
