package io.arewealive.core.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts the seeds that reach each rare state. A simulation that no longer reaches one would pass without testing it. */
final class RareStates {
    private final Map<String, Integer> minima;
    private final Map<String, Integer> counts = new TreeMap<>();
    private int seeds;
    private long digest;

    /** @param minima how many of 1,000 seeds must reach each state */
    RareStates(Map<String, Integer> minima) {
        this.minima = new TreeMap<>(minima);
    }

    void add(Trace trace) {
        seeds++;
        digest = 31 * digest + trace.digest;
        trace.rareStates.forEach(state -> counts.merge(state, 1, Integer::sum));
    }

    /** Returns the states that were reached too rarely for a run of this many seeds. */
    List<String> missing(int planned) {
        return minima.keySet().stream()
                .filter(state -> counts.getOrDefault(state, 0) < minima.get(state) * planned / 1_000)
                .toList();
    }

    @Override
    public String toString() {
        var text = new StringBuilder(seeds + " seeds, digest " + Long.toHexString(digest));
        counts.forEach((state, count) -> text.append(String.format(Locale.ROOT, "%n%7d %s", count, state)));
        return text.toString();
    }
}
