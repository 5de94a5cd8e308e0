package io.arewealive.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks histories of the key-value store for linearizability. A history is linearizable if the history of each key is (Herlihy and Wing,
 * <i>Linearizability</i>, 1990, theorem 1: locality), so {@link Search} checks each key separately. {@link Revisions} checks the order of
 * revisions across all keys.
 */
public final class Linearizability {

    /** The maximum number of operations on one key: each concurrent operation may double the duration of the search. */
    public static final int MAX_OPERATIONS = 200;

    /** The maximum number of states that one search remembers before it gives up: about 100 MB, and one or two seconds. */
    public static final int MAX_STATES = 500_000;

    private Linearizability() {}

    /** Checks all keys, and the revisions across them; the first that fails decides. */
    public static Verdict check(List<Operation> history) {
        Map<String, List<Operation>> byKey =
                history.stream().collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<Operation>> each : byKey.entrySet()) {
            Verdict verdict = checkKey(each.getKey(), each.getValue(), MAX_STATES);
            if (!(verdict instanceof Verdict.Linearizable)) {
                return verdict;
            }
        }
        return Revisions.check(history)
                .<Verdict>map(explanation -> new Verdict.Violated("all", explanation))
                .orElseGet(() -> new Verdict.Linearizable(history.size(), byKey.size()));
    }

    static Verdict checkKey(String key, List<Operation> all, int maxStates) {
        if (all.size() > MAX_OPERATIONS) {
            return new Verdict.Undecided(
                    key,
                    all.size() + " operations are more than " + MAX_OPERATIONS
                            + "; spread the operations over more keys, which are checked separately");
        }
        List<Operation> relevant = all.stream()
                .filter(operation -> !(operation.answer() instanceof Answer.NotWritten))
                .toList();
        return switch (new Search(relevant, maxStates).run()) {
            case FOUND -> new Verdict.Linearizable(all.size(), 1);
            case NONE -> new Verdict.Violated(key, explain(key, all, relevant, maxStates));
            case GIVEN_UP ->
                new Verdict.Undecided(
                        key,
                        "more than " + maxStates + " ways to order its " + all.size() + " operations, of which "
                                + relevant.stream()
                                        .filter(operation -> !operation.hasReturned())
                                        .count()
                                + " never returned; let fewer clients share a key");
        };
    }

    /**
     * Explains the shortest prefix that is not linearizable. Every prefix of a linearizable history is linearizable, so a binary search
     * finds it.
     */
    private static String explain(String key, List<Operation> all, List<Operation> relevant, int maxStates) {
        List<Long> ends = relevant.stream()
                .filter(Operation::hasReturned)
                .map(Operation::returned)
                .sorted()
                .distinct()
                .toList();
        int longestGood = -1;
        int shortestBad = ends.size() - 1;
        while (shortestBad - longestGood > 1) {
            int middle = (longestGood + shortestBad) / 2;
            Search.Result result = new Search(prefixUntil(relevant, ends.get(middle)), maxStates).run();
            if (result == Search.Result.NONE) {
                shortestBad = middle;
            } else {
                longestGood = middle;
            }
        }
        Search failed = new Search(prefixUntil(relevant, ends.get(shortestBad)), maxStates);
        failed.run();
        Search succeeded = longestGood < 0
                ? new Search(List.of(), maxStates)
                : new Search(prefixUntil(relevant, ends.get(longestGood)), maxStates);
        succeeded.run();
        return new Story(key, all, failed, succeeded.order()).text();
    }

    /** Returns the operations that were invoked by this time. Operations without a response at this time are pending. */
    private static List<Operation> prefixUntil(List<Operation> operations, long end) {
        List<Operation> prefix = new ArrayList<>();
        for (Operation each : operations) {
            if (each.returned() <= end) {
                prefix.add(each);
            } else if (each.invoked() <= end && each.mayWrite()) {
                prefix.add(each.pending());
            }
        }
        return prefix;
    }
}
