package io.arewealive.core.packages;

import io.arewealive.core.base.values.BoundedMap;
import java.util.Set;

/**
 * Remembers the digests of the secrets that other nodes' stop supervisors have sent as their final report, to prove a
 * stop or to report a failed stop. Thread-safe.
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
