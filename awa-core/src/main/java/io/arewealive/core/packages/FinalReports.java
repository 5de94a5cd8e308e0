package io.arewealive.core.packages;

import io.arewealive.core.base.values.BoundedMap;
import java.util.Set;

/**
 * Remembers the final reports of other nodes' stop supervisors. A final report is a secret that either proves a stop or
 * reports a failed stop. Only the digest of each secret is stored. Thread-safe.
 */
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
