package io.arewealive.core.packages;

import io.arewealive.core.base.values.BoundedMap;
import java.util.Set;

/** The last reports of stop supervisors whose nodes have ended, each a single word. Thread-safe. */
final class FinalReports {

    private static final int MAX_REPORTS = 256;

    private final Set<String> words = BoundedMap.set(MAX_REPORTS);

    synchronized void add(String word) {
        words.add(word);
    }

    synchronized boolean has(String word) {
        return words.contains(word);
    }
}
