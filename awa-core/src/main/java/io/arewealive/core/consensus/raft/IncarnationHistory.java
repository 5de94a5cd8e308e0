package io.arewealive.core.consensus.raft;

import java.util.ArrayList;
import java.util.List;

/**
 * The startups of a node that its data directory has recorded, as {@link Incarnation} numbers, newest first. A copy of
 * the directory knows the startups before it was made and its own later startups. It never learns the later startups of
 * the original node, however often it is started.
 */
public record IncarnationHistory(List<Long> numbers) {

    /** The maximum number of startups recorded. */
    public static final int MAX_STARTS = 100;

    /** The history of a node that was never started. */
    public static final IncarnationHistory NONE = new IncarnationHistory(List.of());

    /** Copies the list. */
    public IncarnationHistory {
        numbers = List.copyOf(numbers);
    }

    /** Returns a history that contains only this incarnation. */
    public static IncarnationHistory of(long incarnation) {
        return new IncarnationHistory(List.of(incarnation));
    }

    /** Returns the newest incarnation, or 0 if there is none. */
    public long last() {
        return numbers.isEmpty() ? 0 : numbers.get(0);
    }

    /** Returns a copy of this history with one more startup. */
    public IncarnationHistory next(int mark) {
        List<Long> next = new ArrayList<>(numbers);
        next.add(0, Incarnation.next(last(), mark));
        return new IncarnationHistory(next.subList(0, Math.min(next.size(), MAX_STARTS)));
    }

    /**
     * Returns true if this history lacks an incarnation that the node is known to have had. Returns false for an
     * incarnation that is older than the whole history, because the history keeps only the latest startups.
     */
    public boolean contradicts(long incarnation) {
        long count = Incarnation.count(incarnation);
        return count >= Incarnation.count(last())
                ? incarnation != last()
                : numbers.stream().anyMatch(other -> Incarnation.count(other) == count && other != incarnation);
    }
}
